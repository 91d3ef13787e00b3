-- What is remembered of an agent's session from one hook of its program to the next.
create table sessions (
  agent    text    primary key references agents (name) on delete cascade,
  inbox    text,
  working  integer not null,
  memory   text    not null
);
