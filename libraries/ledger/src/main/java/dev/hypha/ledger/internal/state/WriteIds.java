package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Result;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The outcomes of the writes that have a `WriteId`. Each is kept for longer than its id can be used.
final class WriteIds {
    static final String PREFIX = "i/";
    private static final Duration KEPT = Duration.ofHours(3);
    private static final int IDS_MAX = 100_000;
    private static final long RULED_OUT = 0;

    private final ChangedCells changes;
    private final Timers timers;
    private final Map<String, Map<String, Long>> revisionsOfMember = new HashMap<>();

    WriteIds(StoredCells stored, ChangedCells changes, Timers timers) {
        this.changes = changes;
        this.timers = timers;
        stored.below(PREFIX, (key, bytes) -> beside(PREFIX + key).put(PREFIX + key, StoredCells.numberOf(bytes)));
    }

    static String cell(String author, String space, Command.Id id) {
        return PREFIX + author + "/" + space + "/" + id.createdMillis() + "/" + id.number();
    }

    private Map<String, Long> beside(String cell) {
        return revisionsOfMember.computeIfAbsent(cell.split("/", 3)[1], _ -> new HashMap<>());
    }

    boolean has(String cell) {
        return beside(cell).containsKey(cell);
    }

    Result once(String cell, LongSupplier commit) {
        long revision = decide(cell, commit);
        return revision != RULED_OUT
                ? new Result.Written(revision)
                : new Result.Refused(
                        CoordinationException.Kind.CONFLICT,
                        "the id of this write was ruled out when its outcome was asked; write with a new id");
    }

    Result settle(String cell) {
        long revision = decide(cell, () -> RULED_OUT);
        return revision == RULED_OUT ? Result.GONE : new Result.Written(revision);
    }

    private long decide(String cell, LongSupplier first) {
        Map<String, Long> own = beside(cell);
        @Nullable Long known = own.get(cell);
        if (known != null) {
            return known;
        } else if (own.size() >= IDS_MAX) {
            throw Refusal.overQuota("the member has used " + IDS_MAX + " ids of writes in three hours; use conditions");
        }
        long revision = first.getAsLong();
        own.put(cell, revision);
        changes.putNumber(cell, revision);
        timers.start(cell, KEPT);
        return revision;
    }

    void expire(String cell) {
        beside(cell).remove(cell);
        changes.remove(cell);
    }
}
