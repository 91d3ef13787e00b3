-- Both are JSON lists, and core/requirements.py has their fields. A step has its share of its plan's requirements,
-- under the same numbers, and the last step has all of them.
alter table todos add column requirements text;
alter table plans add column requirements text;
