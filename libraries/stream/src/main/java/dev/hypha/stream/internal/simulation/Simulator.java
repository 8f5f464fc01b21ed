package dev.hypha.stream.internal.simulation;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.stream.Delivery;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.internal.driver.Driver;
import dev.hypha.stream.internal.plan.InputRules;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.PlanCheck;
import dev.hypha.stream.internal.state.Resumption;
import dev.hypha.stream.spi.StateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Steps a driver in virtual time. Background work, such as a commit or a publication, runs at a random later step,
/// even if its driver has been lost by then.
public final class Simulator implements AutoCloseable {
    private static final int STEPS_BEFORE_LOSS = 16;

    private final SplittableRandom random;
    private final Delivery delivery;
    private final StateStore.Factory state;
    private final CheckpointStore store = new MemoryCheckpointStore();
    private final Map<String, MemorySource> inputs = new TreeMap<>();
    private final Map<String, MemorySink> outputs = new TreeMap<>();
    private final List<Runnable> background = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Job job;
    private SimulatedWorkerGroup workerGroup;
    private Driver driver;

    public Simulator(Plan plan, long seed, Delivery delivery, StateStore.Factory state) {
        this.random = new SplittableRandom(seed);
        this.delivery = delivery;
        this.state = state;
        this.job = job(plan, Set.of());
        startDriver();
    }

    private Job job(Plan plan, Set<String> dropped) {
        plan.names("input")
                .forEach(name -> plan.sources().put(name, inputs.computeIfAbsent(name, _ -> new MemorySource(random))));
        plan.names("output")
                .forEach(name -> plan.sinks().put(name, outputs.computeIfAbsent(name, _ -> new MemorySink())));
        plan.inputs().forEach(InputRules::simulate);
        PlanCheck.check(plan, delivery);
        return new Job(
                "simulation",
                plan,
                delivery,
                Optional.of(store),
                Duration.ofSeconds(5),
                state,
                Optional.empty(),
                Job.Resume.dropping(dropped));
    }

    private void startDriver() {
        workerGroup = new SimulatedWorkerGroup(job, random, background::add);
        driver = new Driver(
                job, workerGroup, new Driver.Environment(() -> now, random, background::add, _ -> {}, _ -> {}));
    }

    public MemorySource input(String name) {
        return Optional.ofNullable(inputs.get(name))
                .orElseThrow(() -> Plan.mistake("the program has no input '" + name + "'; it has " + inputs.keySet()));
    }

    public MemorySink output(String name) {
        return Optional.ofNullable(outputs.get(name))
                .orElseThrow(
                        () -> Plan.mistake("the program has no output '" + name + "'; it has " + outputs.keySet()));
    }

    public StreamProgress progress() {
        return driver.progress();
    }

    private void stepWhile(BooleanSupplier condition) {
        while (!driver.phase().isEnd()) {
            if (random.nextInt(3) == 0) {
                driver.requestCheckpoint();
            }
            try {
                driver.step();
            } catch (InterruptedException e) {
                throw new IllegalStateException("a simulation never waits", e);
            }
            for (int left = random.nextInt(background.size() + 1); left > 0; left--) {
                background.remove(random.nextInt(background.size())).run();
            }
            if (!condition.getAsBoolean()) {
                return;
            }
        }
    }

    /// Runs until the job is quiet and a checkpoint has that state. So a later loss does not undo what a test has
    /// seen.
    public void run() {
        stepWhile(() -> !driver.isQuiet());
        long quietSince = driver.progress().rounds();
        stepWhile(() -> !driver.isQuiet() || !driver.hasStored(quietSince));
    }

    public void pass(Duration time) {
        now = now.plusMillis(Plan.millis("the time that passes", time, 0));
    }

    public void finish() {
        inputs.values().forEach(MemorySource::endAll);
        stepWhile(() -> true);
    }

    public void loseWorker() {
        stepWhile(() -> random.nextInt(STEPS_BEFORE_LOSS) > 0);
        workerGroup.lose();
        stepWhile(workerGroup::isAboutToLose);
    }

    public void loseDriver() {
        stepWhile(() -> random.nextInt(STEPS_BEFORE_LOSS) > 0);
        workerGroup.halt();
        startDriver();
    }

    public void upgrade(Plan changed, Set<String> dropped) {
        run();
        driver.order(DriverOrder.CANCEL);
        stepWhile(() -> true);
        workerGroup.halt();
        try {
            Job next = job(changed, dropped);
            new Resumption(next).preview().refuseMisfits();
            job = next;
        } finally {
            startDriver();
        }
    }

    @Override
    public void close() {
        workerGroup.halt();
        store.close();
    }
}
