select source % 2 as odd, count(*) as n, sum(value) as total from t group by all order by odd
