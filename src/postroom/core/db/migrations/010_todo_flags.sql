-- Whether the owner is known to have received its claim.
alter table todos add column claim_confirmed boolean not null default false;

alter table todos add column dismissed_at bigint;

-- A removed queue keeps its row, since another daemon may be creating a todo in it at that moment.
alter table queues add column removed boolean not null default false;
