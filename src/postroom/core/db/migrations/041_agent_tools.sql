-- Whether the agent's program has Postroom's MCP tools. Null: nobody has said.
alter table agents add column has_tools boolean;
