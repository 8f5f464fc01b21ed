package dev.hypha.graph.internal.cluster;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.ChannelException;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.NodeInfo;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.graph.Command;
import dev.hypha.graph.ExecutionPlan;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.JobEnd;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.Partitioner;
import dev.hypha.graph.Report;
import dev.hypha.graph.WorkerStart;
import dev.hypha.graph.internal.Links;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.EdgeSpace;
import dev.hypha.graph.internal.edges.SameGraph;
import dev.hypha.graph.internal.edges.SourceWarnings;
import dev.hypha.graph.internal.edges.Topology;
import dev.hypha.graph.internal.edges.TopologyLoader;
import dev.hypha.graph.internal.edges.UnreadIds;
import dev.hypha.graph.internal.engine.Driver;
import dev.hypha.graph.internal.engine.DriverEvent;
import dev.hypha.graph.internal.engine.DriverLoop;
import dev.hypha.graph.internal.engine.FatalFailures;
import dev.hypha.graph.internal.engine.IgnoredWeights;
import dev.hypha.graph.internal.engine.Worker;
import dev.hypha.jobs.internal.DrainWatch;
import dev.hypha.jobs.internal.DriverId;
import dev.hypha.jobs.internal.DriverLink;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.Hosted;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.jobs.internal.JobMetrics;
import dev.hypha.jobs.internal.JobState;
import dev.hypha.jobs.internal.OwnThread;
import dev.hypha.jobs.internal.StorePatience;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The functions that nodes provide for a graph job: to drive it, and to run its workers.
public final class EngineFunctions {
    private static final Logger LOG = LoggerFactory.getLogger(EngineFunctions.class);
    private static final int RECOVERIES_MAX = 10;

    private EngineFunctions() {}

    /// Drives a job to its end, and reports to the master. The workers of a previous driver have ended with that
    /// driver.
    ///
    /// @param driver the id of this driver
    /// @param spec the job
    @DistributedFunction(name = "dev.hypha.graph.drive")
    static void drive(DriverId driver, JobSpec spec) throws InterruptedException {
        JobFunctions.request().requireNode("drive");
        TaskContext task = TaskContext.current();
        Hosted here = Hosted.by(task.runtime(), GraphKind.GRAPH);
        JobMetrics metrics = JobMetrics.of(task.runtime(), spec.name());
        DriverReports reports = new DriverReports(driver, spec, task, metrics);
        try (metrics;
                DriverLink master = reports.link()) {
            if (here.enter(master)) {
                try (var _ = leaveOnDrain(task, spec)) {
                    drive(task, spec, reports);
                } finally {
                    here.leave(master);
                }
            }
        }
    }

    private static void drive(TaskContext task, JobSpec spec, DriverReports reports) throws InterruptedException {
        DriverLink master = reports.link();
        DriverId driver = master.id();
        master.start();
        try {
            JobEnd end = end(task, spec, reports);
            if (end.result().isEmpty()) {
                LOG.warn("the job {} ends without results: {}", driver.job(), end.failure());
            }
            master.ended(new GraphEnding(end));
        } catch (InterruptedException e) {
            LOG.info("driver {} of the job {} stops", driver.attempt(), driver.job());
            throw e;
        }
    }

    private static JobEnd end(TaskContext task, JobSpec spec, DriverReports reports) throws InterruptedException {
        DriverLink master = reports.link();
        try {
            var _ = master.awaitAdmission();
        } catch (JobException refusal) {
            return GraphEnding.of(new GraphPlan(spec).ended(JobState.FAILED, refusal.reason()));
        }
        try (OpenStore store = StorePatience.OF_DRIVERS.get(
                () -> OpenStore.of(spec, master.id().job()),
                () -> master.order() == DriverOrder.CANCEL,
                master::note)) {
            GraphSource source = access().source(spec);
            SourceWarnings.of(source).forEach(master::note);
            ExecutionPlan plan = ExecutionPlan.of(spec);
            GraphProgram program = access().program(spec, UnreadIds.of(source), master::note);
            IgnoredWeights.warning(source, program).ifPresent(master::note);
            access().namesakes(spec).forEach(master::note);
            int supersteps = access().supersteps(plan);
            Driver driver = new Driver(program, supersteps, plan.checkpointEvery(), RECOVERIES_MAX);
            ClusterPool pool =
                    new ClusterPool(task, spec, plan, reports, start -> EngineFunctionsCalls.work(spec, start));
            DriverLoop loop = new DriverLoop(driver, pool, plan.owners().size(), store.catalog(), reports).onCluster();
            reports.begin(order -> loop.tell(event(order)), Math.min(supersteps, program.superstepsMax()));
            return new JobEnd(Optional.of(loop.run()), "");
        } catch (GraphException | CheckpointException e) {
            return new JobEnd(Optional.empty(), String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            if (e instanceof ChannelException || task.runtime().self().state() != NodeInfo.State.ACTIVE) {
                throw e; // the driver is lost, and not the job
            }
            return new JobEnd(Optional.empty(), FatalFailures.text("the driver on " + task.node(), e));
        }
    }

    /// A job without checkpoints gets the time of the drain to finish.
    private static DrainWatch leaveOnDrain(TaskContext task, JobSpec spec) {
        return new DrainWatch(task, spec.checkpoint().every() > 0 ? Duration.ZERO : ChronoUnit.FOREVER.getDuration());
    }

    private static DriverEvent event(DriverOrder order) {
        return switch (order) {
            case PAUSE -> new DriverEvent.Pause();
            case CANCEL -> new DriverEvent.Cancel();
            case GO, STOP -> new DriverEvent.Resume();
        };
    }

    /// Runs a worker of a job until it receives the command to stop.
    ///
    /// @return the last report; [Report.Broken] if no other worker could continue either
    /// @throws InterruptedException if the call is to stop, whatever error that causes
    /// @throws ChannelException if another worker is lost
    /// @throws CheckpointException if the store is unavailable
    @DistributedFunction(name = "dev.hypha.graph.work")
    static Report work(JobSpec spec, WorkerStart start) throws InterruptedException {
        JobFunctions.request().requireNode("work");
        TaskContext task = TaskContext.current();
        String who = "worker " + start.worker() + " of " + start.job();
        try (var _ = leaveOnDrain(task, spec)) {
            return OwnThread.call("graph-" + who.replace(' ', '-'), task, () -> work(who, task, spec, start));
        }
    }

    private static Report work(String who, TaskContext task, JobSpec spec, WorkerStart start)
            throws InterruptedException {
        try {
            return work(task, spec, start);
        } catch (IOException | RuntimeException | Error e) {
            if (Thread.interrupted()
                    || task.cancellation().isRequested()
                    || task.runtime().self().state() == NodeInfo.State.DRAINING) {
                throw Worker.interrupted(who + " is to stop", e);
            }
            return switch (e) {
                // The driver starts another worker, up to its limit of recoveries.
                case ChannelException lost -> throw lost;
                case CheckpointException lost when StorePatience.isLoss(lost) -> throw lost;
                default -> FatalFailures.of(who + " on " + task.node(), e);
            };
        }
    }

    private static Report work(TaskContext task, JobSpec spec, WorkerStart start)
            throws IOException, InterruptedException {
        try (OpenStore store = StorePatience.OF_WORKERS.get(() -> OpenStore.of(spec, start.job()));
                ChannelReceiver commands =
                        task.receive(WorkerChannels.commands(start).name());
                ChannelSender reports = task.send(WorkerChannels.reports(start));
                ChannelLinks links = ChannelLinks.open(task, start);
                JobMetrics metrics = JobMetrics.of(task.runtime(), spec.name());
                Worker worker = worker(task, spec, start, links, store, reports)) {
            metrics.gauge("hypha.graph.backlog", () -> Optional.of(links.backlog()));
            @Nullable Command command = start.first();
            while (command != null && !(command instanceof Command.Stop)) {
                Optional<Report> report = worker.perform(command);
                links.processed();
                if (report.isPresent()) {
                    report(reports, report.get());
                }
                command = commands.read(Command.class).orElse(null);
            }
            return new Report.Written();
        }
    }

    private static Worker worker(
            TaskContext task, JobSpec spec, WorkerStart start, Links links, OpenStore store, ChannelSender reports) {
        Worker.Run run = new Worker.Run(start.job(), start.run(), !start.run().endsWith(ClusterPool.HAS_ROUNDS));
        return new Worker(
                job(task, spec, start),
                run,
                new Assignment(start.nodes().size(), start.worker(), start.owners()),
                links,
                store.catalog(),
                report -> {
                    try {
                        report(reports, report);
                    } catch (InterruptedException | ChannelException e) {
                        LOG.debug("the worker {} has ended before it could report {}", start.worker(), report, e);
                    }
                });
    }

    /// Sends a report. Two threads do this: one that computes, and one that stores checkpoints.
    private static void report(ChannelSender reports, Report report) throws InterruptedException {
        synchronized (reports) {
            reports.write(report);
        }
    }

    private static Worker.Job job(TaskContext task, JobSpec spec, WorkerStart start) {
        Partitioner partitioner = Partitioner.of(spec.execution().partitioner());
        return new Worker.Job(
                access().source(spec),
                ids -> access().program(spec, ids, _ -> {}), // the driver has warned
                access().sink(spec),
                (source, assignment, needs, space, links) -> {
                    Topology part = TopologyLoader.load(
                            source,
                            partitioner,
                            assignment,
                            needs,
                            space,
                            Optional.of(links).filter(_ -> start.run().endsWith(ClusterPool.READS_TOGETHER)));
                    if (start.run().endsWith(ClusterPool.COMPARES)) {
                        SameGraph.require(source, part.fingerprint(), links, assignment, start.nodes());
                    }
                    return part;
                },
                worker -> EdgeSpace.open(spec.state(), task.node().name(), start));
    }

    /// The checkpoint store of a job, if it has one.
    private record OpenStore(Optional<CheckpointStore> store, Optional<CheckpointCatalog> catalog)
            implements AutoCloseable {
        static OpenStore of(JobSpec spec, String job) {
            if (spec.checkpoint().every() == 0) {
                return new OpenStore(Optional.empty(), Optional.empty());
            }
            CheckpointStore store = CheckpointStores.open(
                    spec.checkpoint().store(), spec.checkpoint().options());
            return new OpenStore(
                    Optional.of(store), Optional.of(new CheckpointCatalog(store, GraphPlan.checkpoints(job))));
        }

        @Override
        public void close() {
            store.ifPresent(CheckpointStore::close);
        }
    }
}
