-- Whether the agent's program has Postroom's MCP tools. Null: nobody has said.
alter table agents add column has_tools boolean;

-- Set while the message's sender is blocked in a wait for the reply.
alter table deliveries add column awaited_until bigint;
create index deliveries_awaited on deliveries (awaited_until) where awaited_until is not null;

-- The folder whose name in gita is the agent's repository. Null: the attachment has named its repositories.
alter table agents add column gita_directory text;

-- The endpoint of a pane whose program has ended. It is the agent's again when a program starts there.
alter table agents add column parked_endpoint_id text;
