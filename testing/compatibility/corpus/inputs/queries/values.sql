select 7 / 2 as half, 1 / 0 as far, null as nothing, '=1' as formula, [1, 2] as list, max(time) - min(time) as span from t
