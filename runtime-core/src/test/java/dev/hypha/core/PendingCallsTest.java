package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.FrameType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The outcomes of calls that end between two attempts.
class PendingCallsTest extends ChannelProtocolFixture {
    private static final NodeId PEER = new NodeId("peer");

    private JoinHandle<String> spawnWithALongPause() {
        return node.spawn(TestFunctionsCalls.goOn("mine")
                .on(Placement.onNode(PEER))
                .retrying(new RetryPolicy(2, Duration.ofDays(1), Duration.ofDays(1))));
    }

    private void loseAttempt(SpawnedCall<?> call) {
        Await.until(() -> !peer.frames.isEmpty());
        network.cut();
        Await.until(() -> call.known().waits().isPending());
    }

    @Test
    void aCallEndsWhoseAttemptFailedBeforeSpawnReturned() throws InterruptedException {
        peer.accept();
        network.afterSend = frame -> {
            if (frame instanceof SpawnedCall<?> call) {
                loseAttempt(call);
            }
        };
        JoinHandle<String> handle = spawnWithALongPause();

        node.kill();

        assertTrue(handle.outcome(ChannelFixture.WAIT).isPresent());
    }

    @Test
    void aCallThatMayHaveRunEndsWithTheFailureOfThatAttempt() throws InterruptedException {
        peer.accept();
        JoinHandle<String> handle = spawnWithALongPause();
        loseAttempt((SpawnedCall<?>) handle);

        node.kill();

        Outcome<String> outcome = handle.outcome(ChannelFixture.WAIT).orElseThrow();
        assertEquals(
                new Failure.Lost(PEER),
                assertInstanceOf(Outcome.Failed.class, outcome).failure());
    }

    @Test
    void aCancelledCallHasStartedIfAnEarlierAttemptMayHave() throws InterruptedException {
        peer.accept();
        JoinHandle<String> handle = spawnWithALongPause();
        loseAttempt((SpawnedCall<?>) handle);

        handle.cancel();

        Outcome<String> outcome = handle.outcome(ChannelFixture.WAIT).orElseThrow();
        assertEquals(
                new Failure.Cancelled(true, false),
                assertInstanceOf(Outcome.Failed.class, outcome).failure());
    }

    @Test
    void aDeadlineNamesTheLastFailure() throws InterruptedException {
        peer.accept();
        var call = (SpawnedCall<?>) spawnWithALongPause();
        loseAttempt(call);

        call.expire();

        CallFailedException thrown = assertThrows(CallFailedException.class, call::join);
        Failure.TimedOut timedOut = assertInstanceOf(Failure.TimedOut.class, thrown.failure());
        assertTrue(timedOut.mayHaveRun());
        assertEquals(Optional.of(new Failure.Lost(PEER)), timedOut.lastFailure());
        assertTrue(thrown.getMessage().contains("node peer was lost"), thrown::getMessage);
        assertEquals(Optional.empty(), new Failure.TimedOut(timedOut.phase(), timedOut.timeout()).lastFailure());
    }

    @Test
    void aDeniedRetryDoesNotDenyTheFirstAttempt() throws InterruptedException {
        peer.accept();
        JoinHandle<String> handle = node.spawn(
                TestFunctionsCalls.goOn("mine").on(Placement.onNode(PEER)).retrying(RetryPolicy.upTo(2)));
        for (Failure each : List.of(new Failure.Evicted(PEER, "a taint"), new Failure.Denied(PEER, "a new rule"))) {
            peer.connection.send(
                    new OutcomeFrame.Refusal(peer.next(FrameType.SPAWN).id(), each));
        }

        Failure failure = assertThrows(CallFailedException.class, handle::join).failure();
        assertEquals("HYP-AUTH-001", failure.code());
        assertTrue(failure.mayHaveRun());
        assertTrue(failure.message().matches(".*a new rule.*a taint.*"), failure::message);
    }
}
