SELECT a.Note, b.NOTE
FROM T a JOIN t b ON a.target = b.source; -- by hand
