select count(*) as n from t where not exists (select 1 from t u where u.source = t.target)
