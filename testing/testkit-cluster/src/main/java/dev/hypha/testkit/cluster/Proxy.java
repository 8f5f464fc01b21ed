package dev.hypha.testkit.cluster;

import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The endpoint to which one node connects instead of another: it accepts the connections that `from` opens to `to`,
/// and forwards each to the node itself.
final class Proxy implements AutoCloseable {
    private final FaultPlan plan;
    private final long seed;
    private final LinkDirection direction;
    private final Supplier<Optional<Endpoint>> target;
    private final ProxyPort port;
    private final Set<Relay> relays = ConcurrentHashMap.newKeySet();
    private final AtomicInteger connections = new AtomicInteger();

    /// @param target the current endpoint of the node; empty while it is down
    /// @param wanted the endpoint at which to accept connections
    Proxy(FaultPlan plan, long seed, LinkDirection direction, Supplier<Optional<Endpoint>> target, Endpoint wanted)
            throws IOException {
        this.plan = plan;
        this.seed = seed;
        this.direction = direction;
        this.target = target;
        this.port = new ProxyPort(threadName("accept"), wanted, this::relay);
        port.accept();
    }

    Endpoint endpoint() {
        return port.endpoint();
    }

    /// Accepts connections again, because the node may be back.
    void reopen() {
        port.accept();
    }

    private String threadName(String what) {
        return "proxy " + direction.from() + " to " + direction.to() + ", " + what;
    }

    /// Virtual threads would wait while functions compute, and so cut off healthy nodes.
    private void start(String what, Work work) {
        Thread unusedAsItEndsWithItsSockets = Thread.ofPlatform()
                .daemon()
                .name(threadName(what))
                .start(() -> {
                    try {
                        work.run();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    private void relay(SocketChannel near) {
        Relay relay = new Relay(near, connections.incrementAndGet());
        relays.add(relay);
        start("there", relay::there);
        start("read", relay::read);
    }

    /// Breaks all connections with a reset.
    void reset() {
        relays.forEach(Relay::reset);
    }

    @Override
    public void close() {
        port.close();
        reset();
    }

    /// One connection, in both directions.
    private final class Relay {
        private final SocketChannel near;
        private final Pipe there;
        private final Pipe back;
        private final AtomicInteger waysOpen = new AtomicInteger(2);
        private final AtomicBoolean broken = new AtomicBoolean();
        private volatile @Nullable SocketChannel far;

        Relay(SocketChannel near, int number) {
            this.near = near;
            this.there = new Pipe(plan, direction, Pipe.random(seed, direction, number));
            LinkDirection reversed = direction.reversed();
            this.back = new Pipe(plan, reversed, Pipe.random(seed, reversed, number));
        }

        void read() throws InterruptedException {
            there.read(near);
        }

        /// Connects to the target and forwards bytes to it. If the direction is blocked, it waits until it is
        /// open, because TCP would send a lost SYN again.
        void there() throws InterruptedException {
            long begun = System.nanoTime();
            plan.awaitPassage(direction, begun);
            plan.awaitPassage(direction.reversed(), begun);
            Optional<Endpoint> listens = target.get();
            if (there.ended() || listens.isEmpty()) {
                // Not at the kill, because no refusal passes a partition.
                port.refuseIf(() -> plan.closesPorts() && target.get().isEmpty());
                reset();
                return;
            }
            try {
                SocketChannel opened = Sockets.connect(listens.get());
                far = opened;
                if (broken.get()) {
                    reset();
                    return;
                }
                start("back", () -> write(back, near));
                start("read back", () -> back.read(opened));
                write(there, opened);
            } catch (IOException e) {
                reset(); // the node does not listen
            }
        }

        private void write(Pipe pipe, SocketChannel to) throws InterruptedException {
            try {
                pipe.write(to);
                if (waysOpen.decrementAndGet() == 0) {
                    reset();
                }
            } catch (IOException e) {
                reset();
            }
        }

        void reset() {
            broken.set(true);
            relays.remove(this);
            Sockets.reset(near);
            @Nullable SocketChannel opened = far;
            if (opened != null) {
                Sockets.reset(opened);
            }
        }
    }
}
