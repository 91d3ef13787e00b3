-- Why the checker's command cannot judge any work, for `postroom status`. Null if nothing is known against it.
alter table checkers add column problem text;
