-- Whether a check without an answer runs or waits, as JSON. core/check_requests.py has the fields.
alter table checks add column progress text;
