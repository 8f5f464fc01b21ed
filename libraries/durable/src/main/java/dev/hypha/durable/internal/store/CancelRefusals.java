package dev.hypha.durable.internal.store;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the calls that refuse a cancel, themselves or through an unfinished step on any level. For one transaction.
final class CancelRefusals {
    private final Sql sql;

    /// The steps that were looked at, with their parents.
    private final Map<Long, Long> parents = new HashMap<>();

    private final Set<Long> refusing = new HashSet<>();

    CancelRefusals(Sql sql) {
        this.sql = sql;
    }

    boolean refusesItself(LiveRow row) throws SQLException {
        return row.hasDependents() && refusingAmong(row.seq()).length > 0;
    }

    boolean refuses(LiveRow row) throws SQLException {
        if (row.hasDependents() && !parents.containsKey(row.seq())) {
            for (long[] level = {row.seq()}; level.length > 0; level = lockSteps(level)) {
                for (long each : refusingAmong(level)) {
                    long call = each;
                    while (refusing.add(call)) {
                        call = parents.getOrDefault(call, call);
                    }
                }
            }
        }
        return refusing.contains(row.seq());
    }

    private long[] refusingAmong(long... calls) throws SQLException {
        return sql.longs("SELECT seq FROM $waits WHERE seq {in} AND kind = 'final'", calls);
    }

    /// The locks keep the steps from refusing between this look and their cancel.
    private long[] lockSteps(long[] calls) throws SQLException {
        List<Map.Entry<Long, Long>> steps = sql.query("""
                SELECT seq, (SELECT parent FROM $calls WHERE seq = q.seq) FROM $queue q
                WHERE seq {among} SELECT seq FROM $calls WHERE parent {in} AND parent IS NOT NULL {end} AND state <> 'dead'
                ORDER BY seq {lock}
                """, row -> Map.entry(row.getLong(1), row.getLong(2)), calls);
        steps.forEach(each -> parents.put(each.getKey(), each.getValue()));
        return steps.stream().mapToLong(Map.Entry::getKey).toArray();
    }
}
