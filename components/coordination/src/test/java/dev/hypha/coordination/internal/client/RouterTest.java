package dev.hypha.coordination.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Directory;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// The test plays the only member that can be reached, and the ticker.
class RouterTest {
    private final Exchange exchange = new Exchange(LoneNode.bridge(), this::receive);
    private final Router router = new Router(exchange, new Directory(exchange, _ -> true), null);
    private List<String> members = List.of("a");
    private Reply answer = Reply.failed("node a knows no leader");
    private int attempts;
    private boolean isSilent;

    private CompletableFuture<Reply> receive(Request request) {
        if (request instanceof Request.ToGroup) {
            attempts++;
            return isSilent ? new CompletableFuture<>() : CompletableFuture.completedFuture(answer);
        }
        BootstrapConfig bootstrap = new BootstrapConfig(1, members, List.of(members));
        return CompletableFuture.completedFuture(new Reply.Located(Optional.of(bootstrap), List.of(0), ""));
    }

    private CompletableFuture<Reply> propose() {
        return router.propose(new Command.Tick(), false, Duration.ofHours(1));
    }

    private static long inMillis(long millis) {
        return System.nanoTime() + Duration.ofMillis(millis).toNanos();
    }

    @Test
    void aMajorityIsAskedOftenBecauseItWillSoonHaveALeader() {
        var unusedReply = propose();
        for (int tick = 0; tick < 9; tick++) {
            router.tick(inMillis(160));
        }
        assertEquals(10, attempts);
    }

    @Test
    void aMinorityIsAskedTwiceASecondUntilItHasALeader() {
        members = List.of("a", "b", "c");
        CompletableFuture<Reply> reply = propose();
        long tooEarly = inMillis(499);
        router.tick(inMillis(40));
        router.tick(tooEarly);
        assertEquals(2, attempts);

        answer = Reply.DONE;
        router.tick(inMillis(500));
        assertEquals(Reply.DONE, reply.resultNow());
    }

    @Test
    void aMemberThatHasARequestGetsACopyOnlyAfterItsConnectionHasChanged() {
        isSilent = true;
        var unusedReply = propose();
        router.tick(inMillis(600));
        assertEquals(1, attempts);

        exchange.connectionsChanged(LoneNode.SELF);
        router.tick(inMillis(600));
        assertEquals(2, attempts);
    }
}
