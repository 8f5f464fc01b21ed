package dev.hypha.coordination.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.net.Directory;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.StateMachine;
import dev.hypha.spi.ServiceMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The test plays the group, and decides in which order requests reach it.
@Timeout(60)
class ClaimsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
    private final StateMachine state = StateMachine.empty(1, _ -> {});
    private final Exchange exchange = new Exchange(LoneNode.bridge(), this::receive);
    private final Router router = new Router(exchange, new Directory(exchange, _ -> true), null);
    private final Requester requester = new Requester(router, HOUR, Optional.empty());
    private final Claims claims = new Claims(LoneNode.SELF, new ServiceMetrics());

    private record Sent(Request.Propose propose, CompletableFuture<Reply> reply) {}

    private CompletableFuture<Reply> receive(Request request) {
        if (request instanceof Request.ToGroup(var _, Request.Propose propose)) {
            Sent one = new Sent(propose, new CompletableFuture<>());
            sent.add(one);
            return one.reply();
        }
        BootstrapConfig bootstrap = new BootstrapConfig(1, List.of("a"), List.of(List.of("a")));
        return CompletableFuture.completedFuture(new Reply.Located(Optional.of(bootstrap), List.of(0), ""));
    }

    private void apply(Sent one) {
        one.reply()
                .complete(Reply.of(state.apply(
                        1,
                        new Entry(
                                one.propose().origin(),
                                new Entry.Stamp(1, 0),
                                one.propose().command()))));
    }

    private static <T> FutureTask<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.startVirtualThread(task);
        return task;
    }

    private Hold take() throws InterruptedException {
        return claims.take(requester, "shop/lock", HOUR, HOUR, _ -> {}).orElseThrow();
    }

    @Test
    void claimThatWasGivenUpIsReleasedAlthoughItsRequestArrivesLast() throws Exception {
        var unusedReply = router.propose(new Command.Tick(), false, HOUR);
        Sent older = sent.take();
        CountDownLatch interrupted = new CountDownLatch(1);
        FutureTask<Hold> taking = start(() -> {
            try {
                return take();
            } finally {
                interrupted.countDown();
            }
        });
        Sent acquire = sent.take();
        taking.cancel(true);
        interrupted.await();

        apply(sent.remove()); // the release
        apply(acquire);
        apply(older);
        sent.forEach(this::apply);

        assertEquals(new Result.Locks(List.of()), state.query(new Query.AllLocks(), state::now));
    }

    /// Raft's time stops while no member runs, so the lock is still taken when they return.
    @Test
    void releaseIsRepeatedAfterAnOutageThatIsLongerThanTheTtl() throws Exception {
        FutureTask<Hold> taking = start(this::take);
        apply(sent.take());
        Hold hold = taking.get();
        FutureTask<Boolean> closing = start(() -> {
            hold.close();
            return true;
        });
        sent.take().reply().complete(Reply.of(new Result.Refused(CoordinationException.Kind.UNAVAILABLE, "away")));
        var _ = closing.get();

        claims.tick(System.nanoTime() + Duration.ofDays(1).toNanos());
        apply(sent.take());

        assertEquals(new Result.Locks(List.of()), state.query(new Query.AllLocks(), state::now));
    }

    @Test
    void shorterTtlCountsBeforeTheGroupHasConfirmedIt() throws Exception {
        FutureTask<Hold> taking = start(this::take);
        apply(sent.take());
        Hold hold = taking.get();
        FutureTask<Boolean> renewing = start(() -> {
            hold.renew(Duration.ofMillis(500));
            return true;
        });
        Sent renewal = sent.take();
        while (hold.valid()) {
            LockSupport.parkNanos(10_000_000);
        }
        apply(renewal);
        assertInstanceOf(
                CoordinationException.class,
                assertThrows(ExecutionException.class, renewing::get).getCause());
        assertFalse(hold.valid());
    }
}
