package dev.hypha.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.caller.CallerState;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Features;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The caller's side of detached calls that waited at a callee when their connection broke. The callee runs them if it
/// takes this node for dead ([OrphanedCalls]), so those that are not idempotent wait here until it is clear that it
/// does not:
///
/// | the callee | the calls |
/// |---|---|
/// | is connected again | are sent to it again; it refuses those that it has run |
/// | is declared dead, and the [Witnesses] allow it | are placed again |
/// | is restarted sooner than it could have declared this node dead and run them | are placed again |
/// | none of this happens in time | are `Lost` |
final class UndecidedCalls {
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long REQUEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final NodeBase node;
    private final Destinations destinations;
    private final Witnesses witnesses;

    @GuardedBy("this")
    private final Map<CallerLink, Broken> brokenLinks = new HashMap<>();
    /// The nodes that have certainly ended. Only the logical nodes of one JVM can know that, and they do not return.
    private final Set<NodeId> killedNodes = new HashSet<>();

    private static final class Broken {
        final long sinceNanos = System.nanoTime();
        final Set<SpawnedCall<?>> calls = new LinkedHashSet<>();
        /// Whether the connection ended suddenly, as it does with a killed process, and not after a silence.
        final boolean reset;

        boolean dead;
        /// Whether nothing listened at its address soon after such an end.
        volatile boolean hasEnded;

        // The request to the witnesses.
        long nextRequestNanos = sinceNanos;
        volatile boolean asks;
        volatile boolean allowed;

        Broken(CloseReason reason) {
            this.reset = reason.kind() == CloseReason.Kind.BROKEN;
        }
    }

    UndecidedCalls(NodeBase node, Destinations destinations, Witnesses witnesses) {
        this.node = node;
        this.destinations = destinations;
        this.witnesses = witnesses;
    }

    /// Offers a detached call whose connection has ended.
    ///
    /// @return false if its attempt is to end like that of any call
    synchronized boolean takes(SpawnedCall<?> call, CallerLink link, CloseReason reason) {
        if (node.status().isClosed()) {
            // One that is only sent may never arrive, and the callee drops one that is taken back.
            CallerState.Phase phase = CallerState.phase(call.state());
            if (phase == CallerState.Phase.STARTED
                    || (phase == CallerState.Phase.QUEUED && link.knows(Features.ORPHANS))) {
                call.extras().handOver();
            }
            return false;
        }
        FunctionDescriptor<?, ?> function = call.call().function();
        if (!call.isQueuedThere()
                || !link.knows(Features.ORPHANS)
                || reason.kind() == CloseReason.Kind.REMOTE
                || function.traits().idempotent()
                || FunctionNames.isInternal(function.name())) {
            return false;
        }
        brokenLinks.computeIfAbsent(link, _ -> new Broken(reason)).calls.add(call);
        return true;
    }

    synchronized void declaredDead(NodeId callee) {
        brokenLinks.forEach((link, each) -> each.dead |= link.peerId().equals(callee));
    }

    synchronized void portRefuses(NodeId callee) {
        brokenLinks.forEach((link, each) -> {
            if (link.peerId().equals(callee) && each.reset && System.nanoTime() - each.sinceNanos < RESTART_NANOS) {
                each.hasEnded = true;
            }
        });
    }

    synchronized void killed(NodeId callee) {
        killedNodes.add(callee);
    }

    /// Goes on with the calls whose fate has become clear. Called every tick, and when the node has closed.
    synchronized void look() {
        brokenLinks.entrySet().removeIf(each -> {
            @Nullable Consumer<SpawnedCall<?>> next = next(each.getKey(), each.getValue());
            if (next != null) {
                Thread.startVirtualThread(() -> each.getValue().calls.forEach(next));
            }
            return next != null;
        });
    }

    private @Nullable Consumer<SpawnedCall<?>> next(CallerLink link, Broken state) {
        NodeId callee = link.peerId();
        long age = System.nanoTime() - state.sinceNanos;
        @Nullable CallerLink now = destinations.linkTo(callee);
        if (node.status().isClosed() || age > TimeUnit.MILLISECONDS.toNanos(OrphanedCalls.VERDICT_MILLIS)) {
            return call -> call.attemptFailed(new Failure.Lost(callee), link);
        }
        if (now != null && !now.isClosed() && now.incarnation() == link.incarnation()) {
            return call -> call.dispatcher.attempts().sendAgain(call, link, now);
        }
        boolean restarted = now != null && !now.isClosed();
        if (killedNodes.contains(callee)
                || (restarted && state.reset && age < RESTART_NANOS)
                || ((restarted || state.dead || link.isGivenUp()) && isAllowed(link, state))) {
            link.retire(); // a new process of that name has not refused them
            return call -> call.attemptFailed(link.lostInQueue(), link);
        }
        return null;
    }

    /// Returns the last answer of the witnesses, and asks them if that is due.
    private boolean isAllowed(CallerLink link, Broken state) {
        long now = System.nanoTime();
        if (!state.asks && !state.allowed && now - state.nextRequestNanos >= 0) {
            state.asks = true;
            state.nextRequestNanos = now + REQUEST_PAUSE_NANOS;
            Thread.startVirtualThread(() -> {
                state.allowed = witnesses.allowPlacingAgain(link, node.hello().runsCalls(), state.hasEnded);
                state.asks = false;
            });
        }
        return state.allowed;
    }
}
