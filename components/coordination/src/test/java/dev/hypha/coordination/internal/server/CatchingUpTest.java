package dev.hypha.coordination.internal.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.spi.GroupState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CatchingUpTest {
    private static final GroupState STARTING = GroupState.stopped(GroupState.Health.FAILED, "it is starting");

    private final CatchingUp member = new CatchingUp();

    private static GroupState following(long position) {
        return new GroupState(
                GroupState.Health.RUNNING,
                "",
                new GroupState.Leadership(1, Optional.of("a"), 1),
                List.of("a", "b", "c"),
                new GroupState.Log(0, position, position, 0));
    }

    private static Map<String, Map<Integer, GroupState>> leaderAt(long position) {
        return Map.of("a", Map.of(0, following(position), 1, following(position)));
    }

    @Test
    void aReplicaMustReachWhatItsLeaderHadAtFirst() {
        member.on(Map.of(0, following(10)), leaderAt(50));
        assertFalse(member.isDone());
        member.on(Map.of(0, following(50)), leaderAt(60));
        assertTrue(member.isDone());
    }

    @Test
    void everyReplicaMustRun() {
        member.on(Map.of(0, following(50), 1, STARTING), leaderAt(50));
        assertFalse(member.isDone());
    }

    @Test
    void aLeaderThatDoesNotAnswerSetsNoGoal() {
        member.on(Map.of(0, following(10)), Map.of("b", Map.of(0, following(10))));
        assertFalse(member.isDone());
    }

    @Test
    void laterTroubleChangesNothing() {
        member.on(Map.of(0, following(50)), leaderAt(50));
        member.on(Map.of(0, STARTING), Map.of());
        assertTrue(member.isDone());
    }

    @Test
    void aMemberWithoutReplicasHasNothingToWaitFor() {
        member.on(Map.of(), leaderAt(50));
        assertTrue(member.isDone());
    }
}
