package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.internal.log.LogFormat;
import dev.hypha.coordination.internal.log.LogGroup;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;

/// Lets the time of a group pass while no member runs. Its leader notes the time in the store, and a member that has
/// been away adds the age of that note. Others use their own clocks, which nobody can set. Thread safe.
final class StoreClock implements LogGroup.TermListener {
    private static final Logger LOG = NodeLog.of(Coordination.class);

    /// An older note would add up the drift between the clocks of the store and the leader.
    private static final long PERIOD_NANOS = Duration.ofSeconds(10).toNanos();

    /// The store's clock may be so much faster than that of a holder.
    private static final int DRIFT_PERCENT = 2;

    private final SharedStore store;
    private final String name;
    private final GroupReplica replica;
    private volatile long notedAt = System.nanoTime();

    StoreClock(SharedStore store, int group, GroupReplica replica) {
        this.store = store;
        this.name = "time-" + group;
        this.replica = replica;
    }

    @Override
    public void begins(long term, boolean hasSeenLastEntry) {
        try {
            Optional<SharedStore.Note> note = hasSeenLastEntry ? Optional.empty() : store.note(name);
            if (note.isPresent()) {
                LogFormat.Time noted = LogFormat.Time.of(note.get().content());
                // A later leader without notes may have lost time, and has granted locks by its own clock.
                if (noted.term() >= replica.lastStamp().term()) {
                    replica.skipTo(noted.millis() + note.get().age().toMillis() * (100 - DRIFT_PERCENT) / 100);
                }
            }
        } catch (IOException e) {
            LOG.debug("the time without members does not count", e);
        }
        note(term);
    }

    /// Renews the note of a leader while something can expire.
    void keepUp(long term) {
        if (replica.nextExpiry() != Long.MAX_VALUE && System.nanoTime() - notedAt >= PERIOD_NANOS) {
            note(term);
        }
    }

    private void note(long term) {
        notedAt = System.nanoTime();
        Entry.Stamp now = replica.stamp(term);
        try {
            store.putNote(name, new LogFormat.Time(now.term(), now.millis()).bytes());
        } catch (IOException e) {
            LOG.debug("the time was not noted", e); // the log's thread reports what is wrong with the store
        }
    }
}
