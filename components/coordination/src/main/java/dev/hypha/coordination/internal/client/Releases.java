package dev.hypha.coordination.internal.client;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Result;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// Repeats the release of each ended claim until its group confirms it. Thread safe; never blocks.
final class Releases {
    /// For repetitions, whatever the timeout of the holder was.
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// So that the claims that fail during a long outage do not flood the group.
    private static final int REPEATING_MAX = 256;

    /// @param expiredAt when the claim has ended by its TTL
    private record Release(Routes routes, Command.Claim claim, long expiredAt) {}

    private final Queue<Release> unconfirmed = new ConcurrentLinkedQueue<>();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger repeating = new AtomicInteger();

    /// Releases a claim.
    ///
    /// @param after completes when the release may be sent
    /// @return completes with the end of the first attempt
    CompletableFuture<?> add(Requester requester, Command.Claim claim, Duration ttl, CompletableFuture<?> after) {
        open.incrementAndGet();
        Release release = new Release(
                requester.router(),
                claim,
                System.nanoTime() + ttl.plus(requester.timeout()).plus(TIMEOUT).toNanos());
        return after.handle((_, _) -> release).thenCompose(_ -> attempt(release, requester.timeout()));
    }

    private CompletableFuture<Boolean> attempt(Release release, Duration timeout) {
        return release.routes
                .propose(new Command.Release(release.claim), false, timeout)
                .handle((reply, _) -> {
                    if (reply instanceof Reply.Decided(Result.Refused(var kind, var _), var _, var _)
                            && kind == CoordinationException.Kind.UNAVAILABLE) {
                        unconfirmed.add(release);
                    } else {
                        open.decrementAndGet();
                    }
                    return true;
                });
    }

    /// Called by one thread.
    void tick(long now) {
        for (int room = REPEATING_MAX - repeating.get(); room > 0 && !unconfirmed.isEmpty(); room--) {
            Release release = unconfirmed.remove();
            if (now - release.expiredAt > 0) {
                open.decrementAndGet();
            } else {
                repeating.incrementAndGet();
                var _ = attempt(release, TIMEOUT).thenRun(repeating::decrementAndGet);
            }
        }
    }

    boolean areConfirmed() {
        return open.get() == 0;
    }
}
