package dev.hypha.stream;

import dev.hypha.stream.internal.simulation.Simulator;
import dev.hypha.stream.internal.state.MemoryState;
import dev.hypha.stream.spi.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Runs a program in a test: on one thread, in virtual time, with exactly-once delivery. It uses the real driver,
/// workers and checkpoints. A seed decides the number of workers, the length of rounds, and the moments of checkpoints
/// and losses.
///
/// ```java
/// try (var job = StreamSimulation.of(new ViewsByDay(Duration.ofSeconds(5)), seed)) {
///     job.send("views", new View("/a", 1, Instant.parse("2026-10-25T00:30:00Z")));
///     job.loseWorker();
///     job.advance(Duration.ofHours(25));
///     assertEquals(List.of(new Count<>("/a", LocalDate.of(2026, 10, 25), 1)), job.received("counts"));
/// }
/// ```
///
/// It replaces all sources and sinks. Methods that run the job throw a [StreamException] if it fails. Not thread safe.
public final class StreamSimulation implements AutoCloseable {
    private final Simulator simulator;

    private StreamSimulation(Simulator simulator) {
        this.simulator = simulator;
    }

    /// Simulates a program. The same seed and calls give the same results in the same order.
    public static StreamSimulation of(StreamProgram program, long seed) {
        return of(program, seed, Delivery.EXACTLY_ONCE, MemoryState::new);
    }

    /// Simulates a program with another delivery or state store.
    public static StreamSimulation of(StreamProgram program, long seed, Delivery delivery, StateStore.Factory state) {
        return new StreamSimulation(new Simulator(Programs.plan(program), seed, delivery, state));
    }

    /// Gives an input at least this many partitions. At first it has one.
    public void partitions(String input, int count) {
        simulator.input(input).partition(count - 1);
    }

    /// Adds an event to the first partition of an input. The job reads it when it next runs.
    public void send(String input, Object event) {
        send(input, 0, event);
    }

    /// Adds an event to a partition of an input, numbered from 0. A [Broken] stands for data that cannot be read.
    public void send(String input, int partition, Object event) {
        simulator.input(input).send(partition, event);
    }

    /// Ends one partition of an input.
    public void end(String input, int partition) {
        simulator.input(input).end(partition);
    }

    /// Ends all inputs, and runs the job to its end. All windows close.
    public void finish() {
        simulator.finish();
    }

    /// Runs the job until it has processed all input and published all results. No time passes.
    public void run() {
        simulator.run();
    }

    /// Runs the job, lets time pass, and runs it again.
    public void advance(Duration time) {
        simulator.run();
        simulator.pass(time);
        simulator.run();
    }

    /// Runs a few rounds, and then loses a worker. The job recovers from its last checkpoint, with 1 to 4 workers.
    public void loseWorker() {
        simulator.loseWorker();
    }

    /// Runs a few rounds, and then loses the driver with all workers.
    public void loseDriver() {
        simulator.loseDriver();
    }

    /// Stops the job, and continues from its last checkpoint with a changed program.
    ///
    /// @param dropped the names whose state may be dropped if it does not fit
    /// @throws StreamException if other state does not fit; the previous program then continues
    public void upgrade(StreamProgram changed, String... dropped) {
        simulator.upgrade(Programs.plan(changed), Set.of(dropped));
    }

    /// The results that an output has published so far.
    public List<Object> received(String output) {
        return simulator.output(output).received();
    }

    /// How far the job is, and what holds it back.
    public StreamProgress progress() {
        return simulator.progress();
    }

    @Override
    public void close() {
        simulator.close();
    }
}
