-- Whether the run's branch has code from a fork. Later runs that build on it have that too.
alter table runs add column has_foreign_code boolean not null default false;
