package dev.hypha.core;

import dev.hypha.core.internal.bridge.ChildSupply;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.core.internal.scheduling.Caller;
import dev.hypha.core.internal.scheduling.Obstacle;
import dev.hypha.core.internal.scheduling.Readings;
import dev.hypha.core.internal.scheduling.Slots;
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.internal.ErrorGuard;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/// The lock and the clock of a node's [CallQueue], and the way around it for quick calls. Thread-safe.
final class NodeQueue implements ExecutionHost.Grants {
    /// A slot can become free without a change of the queue, so [#awaitRoom] also looks by itself.
    private static final long ROOM_LOOK_MILLIS = 10;

    private static final long REPEAT_PAUSE_NANOS = 1_000_000;

    /// What has become of a call that was to enter.
    enum Entry {
        /// It still belongs to this thread, which must start it.
        RUN,
        /// Something else starts or ends it.
        TAKEN,
        /// It still belongs to this thread, which must end it or try again.
        FULL
    }

    final Caller own;
    final Caller store;
    final QueueEffects effects;
    final ChildLeases children;

    private final CallQueue<Execution> queue;
    private final Slots slots;
    private final Runnable advancing;
    private final Object room = new Object();
    private volatile boolean someoneWaitsForRoom;
    private volatile boolean holdsOthers;
    private volatile int waiting;

    /// @param afterChange runs under the lock, and is repeated if there was no memory
    NodeQueue(
            long incarnation,
            CallQueue.Capacity capacity,
            QueueEffects effects,
            Readings readings,
            Consumer<CallQueue<Execution>> afterChange) {
        this.own = new Caller(this, Caller.Kind.OWN, incarnation);
        this.store = new Caller(this, Caller.Kind.STORE, ~incarnation); // takes turns with the node's program
        this.effects = effects;
        this.children = new ChildLeases(capacity.resources());
        this.queue = new CallQueue<>(capacity, effects, readings, this::isReady, children);
        this.slots = queue.slots;
        this.advancing = () -> {
            queue.advance(System.nanoTime());
            waiting = queue.waiting();
            afterChange.accept(queue);
        };
    }

    private boolean isReady(Execution call) {
        return !holdsOthers || !(call instanceof RemoteExecution);
    }

    /// Sets whether the calls of other nodes wait, because the node's program is not ready for them.
    void holdOthers(boolean holds) {
        holdsOthers = holds;
        advance();
    }

    boolean holdsOthers() {
        return holdsOthers;
    }

    /// Changes the queue, and performs what follows from it.
    ///
    /// @param step receives the time; it is repeated if there was no memory
    void change(ObjLongConsumer<CallQueue<Execution>> step) {
        synchronized (this) { // also while it waits for memory, so that no other thread sees half a step
            ErrorGuard.untilMemory(() -> step.accept(queue, System.nanoTime()));
            ErrorGuard.untilMemory(advancing);
        }
        perform();
    }

    @Override
    public void advance() {
        synchronized (this) {
            ErrorGuard.untilMemory(advancing);
        }
        perform();
    }

    private void perform() {
        effects.perform();
        if (someoneWaitsForRoom) {
            synchronized (room) {
                someoneWaitsForRoom = false;
                room.notifyAll();
            }
        }
    }

    // ---- before a call begins

    Entry enter(Execution call) {
        if (call.demands().resources().isEmpty() && isReady(call) && !call.hasFiles()) {
            if (call.ungated) {
                return Entry.RUN;
            }
            if (call.profile().isQuick() && slots.tryTake()) {
                call.state().hold(CalleeState.SLOT);
                return Entry.RUN;
            }
        }
        return lineUp(call);
    }

    private Entry lineUp(Execution call) {
        Ticket<Execution> ticket = call.newTicket();
        AtomicBoolean isRejected = new AtomicBoolean();
        change((_, now) -> {
            if (ticket.isNew()) {
                call.ticket = ticket;
                call.state().waitFor(Wait.QUEUE);
            }
            if (!queue.enter(ticket, call.demands().rejecting(), now)) {
                call.ticket = null;
                isRejected.set(call.state().leave(Wait.QUEUE));
            }
        });
        return isRejected.get() ? Entry.FULL : Entry.TAKEN;
    }

    /// Lets a call wait that has a thread and a slot, as [CallQueue#reconsider] says.
    void reconsider(Execution call) {
        Ticket<Execution> ticket = Objects.requireNonNullElseGet(call.ticket, call::newTicket);
        if (call.state().release(CalleeState.RESOURCES) != 0) {
            call.resourcesChanged(false);
        }
        change((_, now) -> {
            call.ticket = ticket;
            call.state().release(CalleeState.SLOT);
            call.state().waitFor(Wait.QUEUE);
            queue.reconsider(ticket, now);
        });
    }

    /// Records that the caller of some waiting calls consents to their start.
    void consented(List<? extends Execution> calls) {
        change((_, now) -> {
            for (Execution each : calls) {
                @Nullable Ticket<Execution> ticket = each.ticket;
                if (ticket != null) {
                    queue.consented(ticket, now);
                }
            }
        });
    }

    /// Removes a waiting call.
    ///
    /// @return true if the call still waited; the caller of this method must then end it
    boolean remove(Execution call) {
        Runnable dropping = () -> drop(call);
        synchronized (this) {
            if (!call.state().leave(Wait.QUEUE)) {
                return false;
            }
            ErrorGuard.untilMemory(dropping);
        }
        advance();
        return true;
    }

    /// Waits until the queue has room, or the call must stop. Returns whether the thread was interrupted.
    ///
    /// @param isRepeated whether the last room was none for this call, as when others have declared all processors
    boolean awaitRoom(Execution call, boolean isRepeated) {
        boolean interrupted = Thread.interrupted();
        if (isRepeated) {
            LockSupport.parkNanos(REPEAT_PAUSE_NANOS);
        }
        synchronized (room) {
            someoneWaitsForRoom = true;
            while (read(CallQueue::isFull) && !call.isStopping()) {
                try {
                    room.wait(ROOM_LOOK_MILLIS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
                someoneWaitsForRoom = true;
            }
        }
        return interrupted;
    }

    @Override
    public Optional<ChildSupply.Grant> claimChild(Execution call, ProcessClass owner) {
        return children.claim(call, owner);
    }

    @Override
    public List<Integer> unitsOf(Execution call, String resource) {
        return children.unitsOf(call, resource);
    }

    // ---- when it has begun. These need no memory, because its function may have filled the heap.

    /// Lets deeper calls pass a call that keeps its turn, because they may be the children that it waits for.
    void waitsForChildren(Execution call) {
        @Nullable Ticket<Execution> ticket = call.ticket;
        if (ticket == null || !ticket.hasTurn()) {
            return;
        }
        synchronized (this) {
            try {
                ticket.waitsForChildren(System.nanoTime());
            } catch (OutOfMemoryError e) {
                ticket.endTurn(System.nanoTime());
            }
            ErrorGuard.untilMemory(advancing);
        }
        perform();
    }

    /// Passes the turn of a call on, because it waits for calls that are not its own, or is abandoned.
    void endTurn(Execution call) {
        @Nullable Ticket<Execution> ticket = call.ticket;
        if (ticket != null && ticket.hasTurn()) {
            synchronized (this) {
                ticket.endTurn(System.nanoTime());
            }
            advance();
        }
    }

    /// Passes the processor and the turn of a call on, because its function has returned. If many short calls follow,
    /// the next one starts only at [#leave], when the carrier of this one is free for it.
    @Override
    public void functionEnded(Execution call) {
        synchronized (this) {
            @Nullable Ticket<Execution> ticket = call.ticket;
            if (ticket != null) {
                call.manyFollow = queue.functionEnded(ticket, System.nanoTime());
                if (!ticket.hasResources()) {
                    drop(call);
                }
            }
            if (call.manyFollow) {
                return;
            }
            ErrorGuard.untilMemory(advancing);
        }
        perform();
    }

    /// Frees all that a call holds, except for its slot.
    @Override
    public void leave(Execution call) {
        synchronized (this) {
            drop(call);
            ErrorGuard.untilMemory(advancing);
        }
        perform();
    }

    private void drop(Execution call) {
        @Nullable Ticket<Execution> ticket = call.ticket;
        if (ticket != null) {
            queue.leave(ticket, System.nanoTime());
            call.ticket = null;
        }
    }

    @Override
    public void giveSlotBack() {
        if (slots.giveBack()) {
            advance();
        }
    }

    // ---- reading

    synchronized <T> T read(Function<CallQueue<Execution>, T> reading) {
        return reading.apply(queue);
    }

    Slots slots() {
        return slots;
    }

    /// The number of calls that wait without a slot.
    int waiting() {
        return waiting;
    }

    /// The number of calls that wait for one thing.
    int waitingFor(Obstacle obstacle) {
        return read(CallQueue::backlogs).stream()
                .filter(each -> each.obstacle() == obstacle)
                .mapToInt(CallQueue.Backlog::calls)
                .sum();
    }

    /// The number of calls that have a slot, or wait.
    long load() {
        return (long) slots.taken() + waiting;
    }

    /// What a call waits for; empty if it is not in the queue.
    Optional<Obstacle> obstacleOf(Execution call) {
        return Optional.ofNullable(call.ticket).flatMap(ticket -> read(_ -> queue.obstacleOf(ticket)));
    }

    /// Whether a new call would find a slot and its resources.
    boolean hasRoom(Map<String, Long> resources) {
        return slots.free() > 0 && (resources.isEmpty() || read(_ -> queue.resources.fit(resources)));
    }

    /// Returns a resource of which the node has less in total.
    Optional<String> missing(Map<String, Long> resources) {
        return resources.isEmpty() ? Optional.empty() : queue.resources.missing(resources);
    }
}
