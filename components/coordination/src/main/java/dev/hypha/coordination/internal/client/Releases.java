package dev.hypha.coordination.internal.client;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Result;
import java.time.Duration;
import java.util.OptionalLong;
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

    /// @param givenUpAt empty if it is repeated for as long as the node runs
    private record Release(Routes routes, Command.Claim claim, OptionalLong givenUpAt) {}

    private final Queue<Release> unconfirmed = new ConcurrentLinkedQueue<>();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger repeating = new AtomicInteger();

    /// Releases a claim that was granted. Its TTL is no reason to give up, because Raft's time stops in an outage.
    ///
    /// @return completes with the end of the first attempt
    CompletableFuture<?> addHold(Requester requester, Command.Claim claim) {
        open.incrementAndGet();
        return attempt(new Release(requester.router(), claim, OptionalLong.empty()), requester.timeout());
    }

    /// Releases a claim that the group may not know. An outage can leave any number of these, so each is repeated only
    /// until its TTL is over.
    ///
    /// @param after completes when the release may be sent
    /// @return completes with the end of the first attempt
    CompletableFuture<?> add(Requester requester, Command.Claim claim, Duration ttl, CompletableFuture<?> after) {
        open.incrementAndGet();
        long expiredAt =
                System.nanoTime() + ttl.plus(requester.timeout()).plus(TIMEOUT).toNanos();
        Release release = new Release(requester.router(), claim, OptionalLong.of(expiredAt));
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
            if (now - release.givenUpAt.orElse(now) > 0) {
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
