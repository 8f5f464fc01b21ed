package dev.hypha.ledger.hiero;

import com.hedera.pbj.runtime.io.buffer.Bytes;
import com.swirlds.state.merkle.VirtualMapState;
import dev.hypha.ledger.internal.proof.Hashes;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.hiero.consensus.model.hashgraph.Round;
import org.hiero.consensus.platformstate.PlatformStateUtils;
import org.jspecify.annotations.Nullable;

/// Stops all members after the same round, which is the only way in which Hiero changes its roster.
///
/// Hiero freezes at a time, and orders rounds ahead of their application. If it hears of the freeze too late, members
/// create events that they do not find again after the restart, and so contradict themselves. And a minority can stop
/// that time. So the freeze is some rounds ahead, at whatever pace the time has had lately.
final class Freeze {
    private static final int TABLE = Hashes.TABLE + 1;

    /// The cell with the round and the time from which the pace is measured.
    private static final Bytes PACE = Bytes.wrap("pace");

    /// The cell that exists from the order to freeze until the next roster takes office.
    private static final Bytes ORDERED = Bytes.wrap("freeze");

    private static final long MEASURED_ROUNDS = 10;

    /// With these, the freeze is also late enough for members to have dropped the first events, which a newcomer
    /// would replay with the wrong roster.
    private static final long NOTICE_ROUNDS = 30;

    /// After so many rounds the time has slowed down, and is measured again.
    private static final long PATIENCE_ROUNDS = 150;

    private Freeze() {}

    /// Called after each round while a change of the roster is due.
    static void approach(Round round, VirtualMapState state) {
        Instant time = round.getConsensusTimestamp();
        long number = round.getRoundNum();
        if (PlatformStateUtils.isInFreezePeriod(time, state)) {
            // Without this, members would compare states of both rosters, and all would think that they have diverged.
            PlatformStateUtils.bulkUpdateOf(state, it -> it.setLatestFreezeRound(number));
            return;
        }
        @Nullable Bytes stored = state.getKv(TABLE, PACE);
        String[] since = stored != null ? stored.asUtf8String().split(" ", 2) : new String[0];
        long rounds = since.length == 0 ? PATIENCE_ROUNDS : number - Long.parseLong(since[0]);
        if (rounds >= PATIENCE_ROUNDS) {
            state.updateKv(TABLE, PACE, Bytes.wrap(number + " " + time));
        } else if (rounds >= MEASURED_ROUNDS && !Bytes.wrap(since[0]).equals(state.getKv(TABLE, ORDERED))) {
            Duration notice = Duration.between(Instant.parse(since[1]), time)
                    .multipliedBy(NOTICE_ROUNDS)
                    .dividedBy(rounds);
            state.updateKv(TABLE, ORDERED, Bytes.wrap(since[0]));
            PlatformStateUtils.bulkUpdateOf(state, it -> it.setFreezeTime(time.plus(notice)));
        }
    }

    /// Whether a state is the last one of its roster.
    static boolean isComplete(VirtualMapState state) {
        return state.getKv(TABLE, ORDERED) != null
                && Objects.equals(PlatformStateUtils.freezeTimeOf(state), PlatformStateUtils.lastFrozenTimeOf(state));
    }

    static void end(VirtualMapState state) {
        state.removeKv(TABLE, ORDERED);
        state.removeKv(TABLE, PACE);
    }
}
