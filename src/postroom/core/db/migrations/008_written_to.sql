-- A write whose end nobody saw can be looked for only where it went, and its agent may have moved since.
alter table deliveries add column written_to text;
