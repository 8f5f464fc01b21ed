package dev.hypha.spring.internal;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.ExecutionListener;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.TraceContext;
import dev.hypha.spring.HyphaRuntime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/// Decides how long the calls of other nodes and stored calls wait: until the application's runners have returned.
///
/// A runner may never return, so there is a timeout. And a runner may wait for a call that cannot end before this node
/// takes calls. So the hold also ends if this node and another one wait for each other.
public final class StartHold implements ApplicationListener<AvailabilityChangeEvent<?>> {
    private static final Logger LOG = LoggerFactory.getLogger(HyphaRuntime.class);
    private static final Duration LOOK = Duration.ofMillis(100);
    /// Two nodes may also call each other by chance, with calls that end by themselves.
    private static final int LOOKS_AT_A_CYCLE = 20;

    private final ApplicationContext context;
    private final Duration timeout;
    private final CountDownLatch over = new CountDownLatch(1);
    private final Map<CallListener, NodeId> awaitedNodes = new ConcurrentHashMap<>();
    private final Map<ExecutionListener, NodeId> waitingNodes = new ConcurrentHashMap<>();

    /// Holds nothing if `SpringApplication` has not started the context, because nothing would report it as ready.
    public StartHold(ApplicationContext context, Duration timeout) {
        this.context = context;
        this.timeout = timeout;
        if (!context.containsLocalBean("springApplicationArguments") || !timeout.isPositive()) {
            over.countDown();
        }
    }

    boolean isHolding() {
        return over.getCount() > 0;
    }

    /// Whether it still holds. It ends the hold at its timeout, also if there is no thread of [#release].
    public synchronized boolean isHoldingSince(long nanos) {
        if (isHolding() && isLate(nanos)) {
            over.countDown();
            LOG.warn("HYP-BOOT-007 durable calls and stream jobs start before the application is ready: {}", whyLate());
        }
        return isHolding();
    }

    private boolean isLate(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(timeout) >= 0;
    }

    private String whyLate() {
        return "its runners have not returned within " + timeout.toMillis()
                + " ms; raise hypha.ready-timeout, or set it to 0s if a runner never returns";
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        boolean ofAChild = event.getSource() instanceof ApplicationContext source && !source.equals(context);
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC && !ofAChild) {
            over.countDown();
        }
    }

    /// Lets a node that has started with `holdCalls` and the [#listener] take calls when the hold is over.
    void release(ClusterRuntime node) {
        Thread waiting = Thread.ofPlatform().daemon().name("hypha-start-hold").start(() -> {
            try {
                awaitEnd()
                        .ifPresent(why -> LOG.warn(
                                "HYP-BOOT-007 node {} takes calls before the application is ready: {}",
                                node.self().id(),
                                why));
                over.countDown();
                node.acceptCalls();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the node has left
            }
        });
        var unusedStage = node.left().thenRun(waiting::interrupt);
    }

    /// Returns the reason if the hold ends early.
    private Optional<String> awaitEnd() throws InterruptedException {
        long start = System.nanoTime();
        int looksAtACycle = 0;
        while (!over.await(LOOK.toNanos(), TimeUnit.NANOSECONDS)) {
            if (isLate(start)) {
                return Optional.of(whyLate());
            }
            Set<NodeId> awaited = Set.copyOf(awaitedNodes.values());
            Optional<NodeId> other =
                    waitingNodes.values().stream().filter(awaited::contains).findAny();
            looksAtACycle = other.isPresent() ? looksAtACycle + 1 : 0;
            if (looksAtACycle == LOOKS_AT_A_CYCLE) {
                return other.map(node -> "it and node " + node
                        + " wait for each other's calls; prepare what functions need before a runner makes calls");
            }
        }
        return Optional.empty();
    }

    /// Notes, during the hold, on which other nodes this one has calls, and from which it has any.
    RuntimeListener listener() {
        return new RuntimeListener() {
            @Override
            public CallListener callSpawned(NodeId node, JoinHandle<?> call) {
                return isHolding() ? new OwnCall() : CallListener.NONE;
            }

            @Override
            public ExecutionListener callArrived(
                    FunctionDescriptor<?, ?> function, TaskContext task, Optional<TraceContext> trace) {
                if (!isHolding() || task.caller().equals(task.node())) {
                    return ExecutionListener.NONE;
                }
                ExecutionListener held = new HeldCall();
                waitingNodes.put(held, task.caller());
                return held;
            }
        };
    }

    private final class OwnCall implements CallListener {
        @Override
        public Optional<TraceContext> placed(NodeId node, int attempt) {
            awaitedNodes.put(this, node);
            return Optional.empty();
        }

        @Override
        public void ended(OutcomeKind kind, Optional<Failure> failure) {
            awaitedNodes.remove(this);
        }
    }

    private final class HeldCall implements ExecutionListener {
        @Override
        public void ended(OutcomeKind kind, Optional<Failure> failure, long runNanos) {
            waitingNodes.remove(this);
        }
    }
}
