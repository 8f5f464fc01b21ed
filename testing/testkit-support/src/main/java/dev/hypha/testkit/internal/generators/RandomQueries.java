package dev.hypha.testkit.internal.generators;

import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Writes queries over the tables `a` and `b` whose results do not depend on the order of rows in files.
public final class RandomQueries {
    private final Random random;

    public RandomQueries(long seed) {
        random = new Random(seed);
    }

    /// The rows of a table. Both have NULLs in all columns but `id`, and `big` adds up to more than 2^63.
    public static String table(String name, int rows) {
        String own = name.equals("a")
                ? "(hash(i, 5) >> 2)::BIGINT - (i % 3) * 7 AS big, nullif(hash(i, 6) % 1000, 7)::DECIMAL(12,2) / 1 AS x, (hash(i, 7) % 900)::DECIMAL(9,2) AS price"
                : "nullif(hash(i, 8) % 40, 3)::INTEGER AS \"Own Value\"";
        return "SELECT i AS id, nullif(hash(i, 1) % 7, 0)::INTEGER AS k, nullif(hash(i, 2) % 20, 1)::BIGINT - 5 AS n, "
                + "['ant', 'Ant', 'bee', '', 'it''s', '0870', NULL][1 + (hash(i, 3) % 7)::INTEGER] AS s, "
                + "DATE '2026-01-01' + nullif(hash(i, 4) % 90, 2)::INTEGER AS d, " + own + " FROM range(" + rows
                + ") t(i)";
    }

    public String next() {
        String t = pick("a", "b");
        String u = pick("a", "b");
        return switch (random.nextInt(20)) {
            case 0 -> "select " + aggregates("") + " from a" + where("");
            case 1, 2 -> grouped();
            case 3 ->
                "select " + value("") + pick(" as n", " as v", "") + ", id from " + t + where("") + " order by "
                        + pick("1", "n", "k", "s", "n + id", "-k", "d")
                        + pick("", " desc", " nulls first", " desc nulls last") + ", id limit " + random.nextInt(12)
                        + pick("", " offset 5");
            case 4 -> "select * from " + t + where("") + " order by " + pick("2", "s", "d", "k desc") + ", id limit 7";
            case 5, 6 ->
                "select l.id, r.id, " + value("r.") + " from " + t + " l "
                        + pick("join", "left join", "right join", "full join") + " " + u
                        + " r on l.id = r.n + l.k and " + condition(pick("l.", "r."), 1) + " where "
                        + pick(
                                condition("l.", 1),
                                condition("r.", 1),
                                "(" + condition("l.", 0) + " and " + condition("r.", 0) + ") or " + condition("l.", 0));
            case 7 ->
                "select id from " + t + " where n " + pick("in", "not in", "> all", "= any") + " (select "
                        + pick("k", "n") + " from " + u + where("") + ")";
            case 8 ->
                "select id from " + t + " o where " + pick("", "not ") + "exists (select * from " + u
                        + " i where i.id = o.n and " + condition(pick("i.", "o.", ""), 1) + ")";
            case 9 ->
                "with " + t + " as (select id, n as k, k as n, s, d from " + u + where("")
                        + ") select k, count(*), sum(n) from " + t + where("") + " group by k";
            case 10 ->
                "with g as (select k, count(*) as c, max(s) as m from a" + where("")
                        + " group by k) select b.id, g.* from b join g using (k)" + where("b.");
            case 11 ->
                "select k, s from " + t + where("") + " " + pick("union", "union all", "except", "intersect")
                        + " select n, s from " + u + where("");
            case 12 ->
                "select id, "
                        + pick(
                                "sum(n) over (partition by k)",
                                "rank() over (order by n)",
                                "count(*) over ()",
                                "unnest([k, n]) is null",
                                "(select max(n) from b)")
                        + " from " + t + where("") + " order by all limit 9";
            case 13 ->
                "select count(*), sum(l.id) from " + t + " l "
                        + pick(
                                "natural join " + u + " r",
                                "semi join " + u + " r on l.n = r.k and " + condition("r.", 0),
                                "anti join " + u + " r on l.n = r.id and " + condition("l.", 0),
                                "full join " + u + " r using (k, n)")
                        + where("l.");
            case 14 ->
                "select id from a where n > (select " + pick("avg(n)", "min(k)", "count(*) / 50") + " from " + u
                        + pick(where(""), " i where i.k = a.k") + ")";
            case 15, 16 ->
                "select " + pick("count(*)", "*", "id", "distinct k") + " from (" + passing(t) + ")"
                        + pick("", " v", " v(id, n, k)") + where("");
            case 17 ->
                "with v as (" + passing(t) + "), w as (" + passing("v") + ") select l.id, " + pick("r.n", "r.*", "r")
                        + " from v l " + pick("join", "left join", "full join") + " w r on l.id = r.n and "
                        + condition("r.", 0) + where("l.");
            case 18 ->
                "select distinct " + value("") + ", " + pick("k", "1", "s as n") + " from " + t + where("")
                        + pick("", " order by 1, 2 limit 3");
            default ->
                "select "
                        + pick(
                                "distinct k, s",
                                "distinct on (id) id, n",
                                "t",
                                "columns('^[kn]$')",
                                "* exclude (s)",
                                "#2",
                                "s.upper()")
                        + " from " + t + " t" + where("");
        };
    }

    private String passing(String table) {
        return "select "
                + pick(
                        "*",
                        "*",
                        "id, k, n, s, d",
                        "id, n as k, k as n, s, d",
                        "*, n + 1 as m",
                        "* replace (-n as n)",
                        "*, count(*) over () as m")
                + " from " + table + where("") + pick("", "", "", " order by id limit 20");
    }

    private String grouped() {
        String key = pick("k", "s", "t.k", "k % 3", "date_trunc('month', d)", "lower(s)", "n > 3", "coalesce(k, n)");
        String alias = pick("g", "k", "n");
        return "select " + key + " as " + alias + ", " + aggregates("t.") + pick("", " as n", " as total") + " from a t"
                + where(pick("", "t."))
                + " group by "
                + pick(key, "1", "all", key + ", d", "rollup (" + key + ")", "cube (" + key + ", s)", alias)
                + pick(
                        "",
                        "",
                        " having count(*) > 20",
                        " having min(n) < 0",
                        " having " + key + " is not null",
                        " order by " + alias,
                        " order by sum(n)");
    }

    private String aggregates(String table) {
        return IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(_ -> pick(
                                "count(*)",
                                "count(%n)",
                                "count(distinct %k)",
                                "sum(%big)",
                                "avg(%big)",
                                "avg(%n)",
                                "avg(%price)",
                                "sum(%price * %n)",
                                "sum(%x)",
                                "min(%s)",
                                "max(%d)",
                                "avg(%d)::date",
                                "max(%big)",
                                "sum(%n) filter (where %k > 2)",
                                "count(*) filter (where %s = '')",
                                "median(%n)",
                                "sum(%n) / count(*)",
                                "max(%d - date '2026-01-01')",
                                "max(to_days(%k))",
                                "sum(%k > 2)",
                                "len(max(%n, 2))",
                                "sum(%big::hugeint * 1000003)",
                                "round(geomean(%id + 1), 6)",
                                "sum(distinct %n)")
                        .replace("%", table))
                .collect(Collectors.joining(", "));
    }

    private String value(String table) {
        return pick("%n", "%k", "%s", "%k * 2 - %n", "upper(%s)", "%d + 3", "case when %n > 0 then %k end", "%n / 2")
                .replace("%", table);
    }

    private String where(String table) {
        return random.nextInt(4) == 0 ? "" : " where " + condition(table, 2);
    }

    private String condition(String table, int depth) {
        if (depth > 0 && random.nextBoolean()) {
            return pick("", "", "not ") + "(" + condition(table, depth - 1) + pick(" and ", " or ")
                    + condition(table, depth - 1) + ")";
        }
        return pick(
                        "#n " + pick("<", ">", "=", "<>", ">=") + " " + (random.nextInt(12) - 3),
                        "#k is null",
                        "#s is not null",
                        "#k in (1, 2, null)",
                        "#k not in (3, 4)",
                        "#s like 'a%'",
                        "#s = 'it''s'",
                        "#s = ''",
                        "#n between -2 and 6",
                        "#k < #n",
                        "#d > date '2026-02-01' - interval 3 day",
                        "coalesce(#k, 0) = 0",
                        "#k is distinct from 2",
                        "#n / 2 > 1.5",
                        "#d < current_date + 9000",
                        "-#n ^ 2 > 4",
                        "#s collate nocase = 'ANT'",
                        "nullif(#k, 1) is null",
                        "random() < 2")
                .replace("#", table);
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
