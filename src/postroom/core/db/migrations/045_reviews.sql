-- How far the runner's reviewer has read the work, and its findings, as JSON.
alter table runs add column review text;
