package dev.hypha.ledger.internal.member;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.client.Claims;
import dev.hypha.coordination.internal.client.CoordinationView;
import dev.hypha.coordination.internal.client.Requester;
import dev.hypha.coordination.internal.net.Background;
import dev.hypha.ledger.Ledger;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.spi.internal.BugRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// What all views of one ledger share in a runtime: the link, the holds and the watches.
public final class LedgerConnection implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long TICK_MILLIS = 50;

    private final MemberRoutes routes;
    private final Claims claims;
    private final Background background = new Background();
    private final LedgerView view;

    /// A thread of the platform, so that holds are renewed while functions occupy all virtual threads.
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("hypha-ledger-holds").factory());

    public LedgerConnection(String ledger, NodeId self, MemberLink link) {
        routes = new MemberRoutes(ledger, link);
        claims = new Claims(self, new ServiceMetrics()); // the node's metrics of locks are about its own cluster
        CoordinationView.Shared shared =
                new CoordinationView.Shared(self, List::of, List::of, claims, background, () -> {
                    throw new UnsupportedOperationException("a ledger has no bus");
                });
        view = new LedgerView(
                routes, new CoordinationView(shared, new Requester(routes, TIMEOUT, Optional.empty())), TIMEOUT);
        var _ = ticker.scheduleWithFixedDelay(
                BugRecord.watching(() -> claims.tick(System.nanoTime())),
                TICK_MILLIS,
                TICK_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    public Ledger ledger() {
        return view;
    }

    /// Releases the locks when their holders have stopped, or after a timeout.
    public void leave(Duration timeout) {
        background.drain();
        claims.drain(timeout);
    }

    @Override
    public void close() {
        background.close();
        routes.close();
        claims.close();
        ticker.shutdown();
    }
}
