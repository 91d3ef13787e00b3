-- The source whose thread has asked for the work, if that is not the code host.
alter table ledger_issues add column tracker text not null default '';

-- What the agent has left for a further pull request.
alter table pull_requests add column remaining text not null default '';
