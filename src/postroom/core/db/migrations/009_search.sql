-- Its query has moved into the statement `todos.search`, since a view cannot take the search text.
drop view known_todos;
