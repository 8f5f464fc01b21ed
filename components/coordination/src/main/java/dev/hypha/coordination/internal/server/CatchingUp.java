package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.spi.GroupState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Decides when a member that has started can stand in for another one: when each of its replicas follows a leader, and
/// has applied what that one had committed. The answer then stays, whatever becomes of the others.
///
/// One thread calls [#on], and any may ask [#isDone].
final class CatchingUp {
    /// What the leader of each group had committed when it was first seen. A busy leader is always a little ahead.
    private final Map<Integer, Long> goals = new HashMap<>();

    private volatile boolean done;

    /// Takes the latest states.
    ///
    /// @param own all replicas of this member, by group
    /// @param reported the same for each member that answers, by its id
    void on(Map<Integer, GroupState> own, Map<String, Map<Integer, GroupState>> reported) {
        boolean all = true;
        for (var replica : own.entrySet()) {
            int group = replica.getKey();
            GroupState state = replica.getValue();
            Optional<Long> goal = state.leadership()
                    .leader()
                    .map(leader -> reported.getOrDefault(leader, Map.of()).get(group))
                    .map(ofLeader ->
                            goals.computeIfAbsent(group, _ -> ofLeader.log().committed()));
            all &= goal.isPresent() && state.log().applied() >= goal.get();
        }
        if (all) {
            done = true;
        }
    }

    boolean isDone() {
        return done;
    }
}
