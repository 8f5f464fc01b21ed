package dev.hypha.graph.internal.engine;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.graph.Command;
import dev.hypha.graph.ExecutionPlan;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.Report;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.jobs.internal.StorePatience;
import dev.hypha.jobs.internal.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Workers that are threads of this process.
public final class LocalPool implements WorkerPool {
    private final Worker.Job job;
    private final ExecutionPlan plan;
    private final Optional<CheckpointCatalog> catalog;
    private final Faults faults;
    private final String id = UUID.randomUUID().toString();
    private final List<WorkerThread> threads = new ArrayList<>();

    /// Makes workers fail in tests.
    public interface Faults {
        /// No faults.
        Faults NONE = new Faults() {};

        /// Whether the driver fails before it performs an effect.
        default boolean driverDies(JobProgress progress, DriverEffect effect) {
            return false;
        }

        /// The number of workers that an execution gets.
        default int workers(int execution, int wanted) {
            return wanted;
        }

        /// Whether a worker fails before it performs a command.
        default boolean before(int execution, int worker, Command command) {
            return false;
        }

        /// Whether a worker fails after it has stored a checkpoint while it computes, before it can report.
        default boolean stored(int execution, int worker, Report report) {
            return false;
        }

        /// Whether a worker fails after it has performed a command, before it can report. A checkpoint is
        /// being stored at that time.
        default boolean after(int execution, int worker, Command command) {
            return false;
        }
    }

    public LocalPool(Worker.Job job, ExecutionPlan plan, Optional<CheckpointCatalog> catalog, Faults faults) {
        this.job = job;
        this.plan = plan;
        this.catalog = catalog;
        this.faults = faults;
    }

    @Override
    public int launch(int execution, EventQueue events) {
        int count = faults.workers(execution, Assignment.workers(plan.owners()));
        List<Links> links = MemoryLinks.between(count);
        List<Integer> owners = Assignment.among(count, plan.owners());
        for (int worker = 0; worker < count; worker++) {
            threads.add(new WorkerThread(execution, new Assignment(count, worker, owners), links.get(worker), events));
        }
        threads.forEach(WorkerThread::start);
        return count;
    }

    @Override
    public void send(int worker, Command command) {
        threads.get(worker).commands.add(command);
    }

    @Override
    public void halt() {
        Threads.end(threads);
        threads.clear();
    }

    @Override
    public void close() {
        halt();
    }

    /// The thread of one worker: a platform thread, because it computes and seldom waits.
    private final class WorkerThread extends Thread {
        final BlockingQueue<Command> commands = new LinkedBlockingQueue<>();
        private final int execution;
        private final int number;
        private final Worker worker;
        private final Links links;
        private final EventQueue events;

        WorkerThread(int execution, Assignment assignment, Links links, EventQueue events) {
            super("graph-worker-" + assignment.worker());
            setDaemon(true);
            this.execution = execution;
            this.number = assignment.worker();
            Worker.Run run = new Worker.Run(id, id + "/" + execution, false);
            this.worker = new Worker(job, run, assignment, links, catalog, this::stored);
            this.links = links;
            this.events = events;
        }

        @Override
        public void run() {
            try (links;
                    worker) {
                for (Command command = new Command.Load(); ; command = YieldingWait.take(commands)) {
                    if (faults.before(execution, number, command)) {
                        lose("taken down before " + command);
                        return;
                    }
                    Optional<Report> report = worker.perform(command);
                    if (faults.after(execution, number, command)) {
                        lose("taken down after " + command);
                        return;
                    }
                    report.ifPresent(this::report);
                }
            } catch (InterruptedException e) {
                // Halted.
            } catch (RuntimeException | Error e) {
                if (e instanceof RuntimeException failure && StorePatience.isLoss(failure)) {
                    lose(String.valueOf(e.getMessage()));
                    return;
                }
                report(FatalFailures.of("worker " + number, e));
            }
        }

        /// Reports the outcome of a checkpoint, on the thread that stores it.
        private void stored(Report report) {
            if (faults.stored(execution, number, report)) {
                lose("taken down after it had stored " + report);
                interrupt();
            } else {
                report(report);
            }
        }

        private void report(Report report) {
            events.add(new DriverEvent.Reported(execution, number, report));
        }

        private void lose(String reason) {
            events.add(new DriverEvent.Lost(execution, number, reason));
        }
    }
}
