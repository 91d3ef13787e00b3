-- name: rule_sets
-- The newest version of the rules that release 0.1 stored for each source.
select source, rules from rule_sets
where (source, version) in (select source, max(version) from rule_sets group by source);
