-- The statement `search` names these rows itself: which ones it reads twice depends on what it looks for.
drop view known_todos;
