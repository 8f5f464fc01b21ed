package dev.hypha.stream.internal.simulation;

import dev.hypha.stream.internal.driver.WorkerGroup;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.worker.ExecutionFailure;
import dev.hypha.stream.internal.worker.Launch;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.internal.worker.Round;
import dev.hypha.stream.internal.worker.Worker;
import dev.hypha.stream.internal.worker.WorkerContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Runs 1 to 4 workers in turn on the current thread. Their clock sometimes jumps, so rounds end at any point.
final class SimulatedWorkerGroup implements WorkerGroup {
    private final Job job;
    private final RandomGenerator random;
    private final Executor background;
    private final List<Worker> workers = new ArrayList<>();
    private Optional<Launch> starting = Optional.empty();
    private boolean isLost;
    private long nanos;

    SimulatedWorkerGroup(Job job, RandomGenerator random, Executor background) {
        this.job = job;
        this.random = random;
        this.background = background;
    }

    /// Loses a worker in the next round.
    void lose() {
        isLost = true;
    }

    boolean isAboutToLose() {
        return isLost;
    }

    private long nanos() {
        nanos += random.nextInt(30) == 0 ? 100_000_000 : 1000;
        return nanos;
    }

    @Override
    public Optional<String> launch(Launch launch) {
        starting = Optional.of(launch);
        return Optional.empty();
    }

    @Override
    public void begin(Round round) {
        starting.ifPresent(this::open);
        workers.forEach(worker -> worker.read(round));
        for (int stage = 0; stage < workers.getFirst().stages(); stage++) {
            exchange(stage);
        }
    }

    private void open(Launch launch) {
        starting = Optional.empty();
        try {
            for (int count = random.nextInt(1, 5); workers.size() < count; ) {
                workers.add(
                        Worker.open(new WorkerContext(job, launch, workers.size(), count, background, this::nanos)));
            }
        } catch (IOException | RuntimeException e) {
            throw ExecutionFailure.of("worker " + workers.size(), e);
        }
    }

    private void exchange(int stage) {
        List<List<byte[]>> sent =
                workers.stream().map(worker -> worker.send(stage)).toList();
        IntStream.range(0, workers.size())
                .forEach(to -> workers.get(to)
                        .receive(stage, sent.stream().map(mail -> mail.get(to)).toList()));
    }

    @Override
    public Optional<List<Report>> reports() {
        List<Report> reports = workers.stream().map(Worker::end).toList();
        if (isLost) {
            isLost = false;
            throw new ExecutionFailure(ExecutionFailure.Cause.LOST, "the simulation has lost a worker");
        }
        return Optional.of(reports);
    }

    @Override
    public void halt() {
        workers.forEach(Worker::close);
        workers.clear();
    }
}
