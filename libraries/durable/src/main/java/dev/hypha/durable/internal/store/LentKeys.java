package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.Wake;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Lets a call pass the ordered key of an ended saga if one of that saga's compensations waits for it. Otherwise each
/// would wait for the other. Such calls get a line of their own, and so still run one at a time.
///
/// It follows the stored waits, so it also works for compensations that run on workers of earlier releases.
public final class LentKeys {
    private static final Pattern AWAITED_ID = Pattern.compile("waits for '(.*)'");
    private static final String SELECT = """
            SELECT seq, waiting, CASE WHEN state = 'held' THEN
                (SELECT seq FROM $queue WHERE lane = q.lane AND holds = 1 AND state = 'dead' LIMIT 1) END AS holder
            FROM $queue q WHERE
            """;

    private final Database database;

    /// @param holder the ended call behind which it stands in a line
    private record Waiter(long seq, String waiting, OptionalLong holder) {}

    LentKeys(Database database) {
        this.database = database;
    }

    /// Returns the number of calls that may now pass.
    public int lend() {
        List<Waiter> level = database.read(sql -> sql.query(SELECT + """
                lane IS NOT NULL AND lane > 'hypha.compensations/' AND lane < 'hypha.compensations0'
                AND state IN ('ready', 'alone', 'running') AND waiting IS NOT NULL
                AND EXISTS (SELECT 1 FROM $waits WHERE seq = 0 AND kind = 'undoing')
                """, LentKeys::read));
        Map<Long, Long> compensations = new HashMap<>();
        int lent = 0;
        while (!level.isEmpty()) {
            List<Long> next = new ArrayList<>();
            for (Waiter each : level) {
                long compensation = compensations.getOrDefault(each.seq, each.seq);
                if (each.holder.isPresent()) {
                    lent += lend(each.seq, each.holder.getAsLong(), compensation);
                }
                for (long call : awaitedBy(each)) {
                    if (compensations.putIfAbsent(call, compensation) == null) {
                        next.add(call);
                    }
                }
            }
            level = database.read(sql -> sql.query(SELECT + "seq {in}", LentKeys::read, Sql.array(next)));
        }
        return lent;
    }

    private static Waiter read(ResultSet row) throws SQLException {
        return new Waiter(row.getLong("seq"), Sql.text(row, "waiting"), Sql.optionalLong(row, "holder"));
    }

    /// A call that cannot be parked stores only its reason.
    private long[] awaitedBy(Waiter waiter) {
        Matcher reason = AWAITED_ID.matcher(waiter.waiting);
        return reason.matches()
                ? database.read(sql -> sql.longs("SELECT seq FROM $calls WHERE id = ?", reason.group(1)))
                : Sql.array(Wake.read(waiter.waiting).calls());
    }

    private int lend(long call, long holder, long compensation) {
        if (new Queries(database).ancestry(compensation).stream().noneMatch(each -> each.seq() == holder)) {
            return 0;
        }
        String lane = Names.lane(Compensations.LIMIT, "key of " + holder);
        return database.transaction(sql -> {
            sql.update("INSERT INTO $pokes (lane, due) VALUES (?, 0)", lane);
            return sql.update(
                    "UPDATE $queue SET lane = ? WHERE seq {among} SELECT seq FROM $queue WHERE seq = ? AND state = 'held' {skip} {end}",
                    lane,
                    call);
        });
    }
}
