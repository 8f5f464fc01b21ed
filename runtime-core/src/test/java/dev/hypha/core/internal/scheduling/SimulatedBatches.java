package dev.hypha.core.internal.scheduling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeInfo;
import dev.hypha.placement.Picker;
import dev.hypha.spi.PlacementStrategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;

/// Callers that each spawn a batch at once, and workers of unequal size and speed, in virtual time. The decisions are
/// those of the product: [Picker], [Balancer] and [CallQueue]. A worker knows that the function computes, but not
/// for how long. If it runs more calls than it has processors, they share them.
final class SimulatedBatches {
    private static final long DELAY = MILLISECONDS.toNanos(1);
    private static final long TICK = MILLISECONDS.toNanos(20);
    private static final long MEAN_WORK = MILLISECONDS.toNanos(100);

    /// A Pareto distribution without a variance, cut off so that no single call decides the time of both sides.
    private static final double TAIL = 1.5;

    private static final long WORK_MAX = 20 * MEAN_WORK;

    /// @param time as a ratio to one queue without delay
    record Result(double time, double messagesPerCall, double movesPerCall) {}

    private record Event(long at, long order, Runnable action) {}

    private final PriorityQueue<Event> events = new PriorityQueue<>(
            (one, other) -> one.at != other.at ? Long.compare(one.at, other.at) : Long.compare(one.order, other.order));
    private final List<Worker> workers = new ArrayList<>();
    private final List<Client> callers = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final Random random;
    private long now;
    private long order;
    private long messages;
    private long moves;
    private int ended;

    SimulatedBatches(long seed, int nodes, int callerCount, int callsPerProcessor) {
        random = new Random(seed);
        for (int i = 0; i < nodes; i++) {
            workers.add(new Worker(i, 1 << random.nextInt(3), 0.5 + 1.5 * random.nextDouble()));
        }
        for (int i = 0; i < callerCount; i++) {
            callers.add(new Client());
        }
        int count = callsPerProcessor
                * workers.stream().mapToInt(each -> each.processors).sum();
        for (int i = 0; i < count; i++) {
            double work = MEAN_WORK * (TAIL - 1) / TAIL / Math.pow(1 - random.nextDouble(), 1 / TAIL);
            calls.add(new Call(callers.get(i % callerCount), i, Math.min((double) WORK_MAX, work)));
        }
    }

    Result run() {
        calls.forEach(each -> each.sendTo(workers.get(Picker.leastLoaded(each.caller, each.sequence))));
        workers.forEach(each -> after(random.nextLong(TICK), each::tick));
        callers.forEach(each -> after(random.nextLong(TICK), each::tick));
        double ideal = idealTime();
        while (ended < calls.size() && now < 10 * ideal) {
            Event next = events.remove();
            now = next.at;
            next.action.run();
        }
        calls.forEach(each -> assertEquals(1, each.runs));
        return new Result(now / ideal, (double) messages / calls.size(), (double) moves / calls.size());
    }

    private double idealTime() {
        record Processor(double freeAt, double speed) {}
        PriorityQueue<Processor> free = new PriorityQueue<>(Comparator.comparingDouble(Processor::freeAt));
        for (Worker each : workers) {
            for (int i = 0; i < each.processors; i++) {
                free.add(new Processor(0, each.speed));
            }
        }
        for (Call each : calls) {
            Processor next = free.remove();
            free.add(new Processor(next.freeAt + each.left / next.speed, next.speed));
        }
        return free.stream().mapToDouble(Processor::freeAt).max().orElseThrow();
    }

    private void after(long nanos, Runnable action) {
        events.add(new Event(now + nanos, order++, action));
    }

    private void send(Runnable arrival) {
        messages++;
        after(DELAY, arrival);
    }

    private final class Call {
        final Client caller;
        final long sequence;
        double left;
        int runs;
        boolean takenBack;
        Ticket<Call> ticket;

        Call(Client caller, long sequence, double work) {
            this.caller = caller;
            this.sequence = sequence;
            this.left = work;
        }

        void sendTo(Worker worker) {
            takenBack = false;
            caller.loads[worker.index]++;
            send(() -> worker.arrive(this));
        }
    }

    private final class Client implements Balancer.Nodes<Worker, Call>, PlacementStrategy.Candidates {
        final Balancer<Worker, Call> balancer = new Balancer<>();
        final int[] loads = new int[workers.size()];

        void tick() {
            if (!balancer.isEmpty()) {
                balancer.plan(this, now).forEach(this::move);
            }
            after(TICK, this::tick);
        }

        void move(Balancer.Move<Worker, Call> move) {
            moves++;
            move.call().takenBack = true;
            send(() -> {
                move.from().queue.leave(move.call().ticket, now);
                move.from().queue.advance(now);
                send(() -> {
                    loads[move.from().index]--;
                    balancer.remove(move.call());
                    move.call().sendTo(move.to());
                });
            });
        }

        @Override
        public Collection<Worker> all() {
            return workers;
        }

        @Override
        public int processors(Worker node) {
            return node.processors;
        }

        @Override
        public int processors(int index) {
            return workers.get(index).processors;
        }

        @Override
        public long load(Worker node) {
            return loads[node.index];
        }

        @Override
        public long load(int index) {
            return loads[index];
        }

        @Override
        public boolean mayMove(Balancer.Move<Worker, Call> move) {
            return true;
        }

        @Override
        public int size() {
            return workers.size();
        }

        @Override
        public NodeInfo node(int index) {
            throw new AssertionError("the least loaded node is chosen without its labels");
        }
    }

    private final class Worker extends IgnoredEffects<Call> {
        final int index;
        final int processors;
        final double speed;
        final FunctionProfile function = new FunctionProfile("work", false, false);
        final CallQueue<Call> queue;
        final List<Call> running = new ArrayList<>();
        final Map<Client, Caller> known = new HashMap<>();
        long computedUntil;
        long changes;

        Worker(int index, int processors, double speed) {
            this.index = index;
            this.processors = processors;
            this.speed = speed;
            this.queue = new CallQueue<>(
                    new CallQueue.Capacity(10_000, 1_000_000, processors, Map.of()),
                    this,
                    new SimulatedWorker(processors),
                    _ -> true);
            function.expectComputing();
        }

        void arrive(Call call) {
            call.ticket = Tickets.ofRoot(
                    call,
                    function,
                    known.computeIfAbsent(call.caller, it -> new Caller(it, Caller.Kind.PEER, known.size())),
                    0,
                    call.sequence,
                    Needs.SLOT);
            queue.enter(call.ticket, false, now);
        }

        void tick() {
            queue.tick(_ -> Activity.COMPUTES, true, now);
            queue.advance(now);
            after(TICK, this::tick);
        }

        private double speedOfEach() {
            return speed * processors / Math.max(processors, running.size());
        }

        /// Changes the calls that run, and plans the next end.
        private void change(Runnable change) {
            running.forEach(each -> each.left -= (now - computedUntil) * speedOfEach());
            computedUntil = now;
            change.run();
            long planned = ++changes;
            running.stream()
                    .min(Comparator.comparingDouble(each -> each.left))
                    .ifPresent(next -> after(Math.max(0, (long) (next.left / speedOfEach())), () -> {
                        if (planned == changes) {
                            end(next);
                        }
                    }));
        }

        private void end(Call call) {
            change(() -> running.remove(call));
            queue.leave(call.ticket, now);
            queue.slots.giveBack();
            queue.advance(now);
            send(() -> {
                call.caller.loads[index]--;
                ended++;
            });
        }

        @Override
        public void start(Call call) {
            call.runs++;
            call.ticket.begins(now);

            change(() -> running.add(call));
        }

        @Override
        public void reportQueued(Call call, boolean isFull) {
            send(() -> {
                call.caller.balancer.queuedAt(this, isFull);
                call.caller.balancer.add(call, this, "any", 0, isFull);
            });
        }

        @Override
        public void ask(Call call) {
            send(() -> {
                if (call.takenBack) {
                    messages++; // the caller repeats its request
                    return;
                }
                call.caller.balancer.remove(call);
                send(() -> {
                    queue.consented(call.ticket, now);
                    queue.advance(now);
                });
            });
        }

        @Override
        public void offerProcessor(Object to) {
            Client caller = (Client) to;
            send(() -> {
                caller.balancer.idle(this);
                caller.balancer.planFor(caller, this, now).forEach(caller::move);
            });
        }
    }
}
