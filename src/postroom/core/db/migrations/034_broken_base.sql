-- The subjects that a person has started in spite of a broken base. They go with the pause.
create table pause_exemptions (
  holder  text not null references runner_pauses (holder) on delete cascade,
  subject text not null,
  primary key (holder, subject)
);
