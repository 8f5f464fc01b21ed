package dev.hypha.graph.internal.cluster;

import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.graph.JobProgress;
import dev.hypha.graph.JobProgress.Phase;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.JobStatus;
import dev.hypha.graph.internal.engine.DriverEffect;
import dev.hypha.graph.internal.engine.JobListener;
import dev.hypha.jobs.internal.DriverId;
import dev.hypha.jobs.internal.DriverLink;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.JobMetrics;
import dev.hypha.jobs.internal.JobNews;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Reports the progress of a graph job to the master, by a [DriverLink]. Thread safe.
final class DriverReports implements JobListener {
    private final DriverLink link;
    private final GraphMetrics metrics;
    private final NodeId node;
    private final int attempt;
    private final InstantSource clock = InstantSource.system();
    private JobTimes times = new JobTimes(Integer.MAX_VALUE);
    private JobProgress progress = JobProgress.NONE;
    private boolean held;

    DriverReports(DriverId driver, JobSpec spec, TaskContext task, JobMetrics metrics) {
        this.metrics = new GraphMetrics(metrics, driver.attempt() > 1, System::nanoTime);
        this.node = task.node();
        this.attempt = driver.attempt();
        this.link = new DriverLink(driver, new GraphPlan(spec), task, GraphKind.GRAPH, this::news);
    }

    /// The connection to the master.
    DriverLink link() {
        return link;
    }

    /// Called when the driver begins.
    ///
    /// @param taken receives the master's orders, including one that has arrived already
    /// @param supersteps the maximum number of supersteps of the job
    void begin(Consumer<DriverOrder> taken, int supersteps) {
        synchronized (this) {
            times = new JobTimes(supersteps);
        }
        link.begin(taken);
    }

    @Override
    public void progress(JobProgress now) {
        Phase before;
        synchronized (this) {
            times.on(now, clock.instant());
            before = progress.phase();
            progress = now;
        }
        if (isLogged(before, now.phase())) {
            link.note(now.phase().name().toLowerCase(Locale.ROOT) + " after superstep " + now.superstep());
        } else {
            link.changed();
        }
    }

    private static boolean isLogged(Phase before, Phase now) {
        return now != before && now != Phase.COMMIT && !(now == Phase.SUPERSTEP && before == Phase.COMMIT);
    }

    @Override
    public void decided(JobProgress now, List<DriverEffect> effects) {
        metrics.decided(now, effects);
    }

    @Override
    public void note(String line) {
        link.note(line);
    }

    /// Called while the driver waits for workers: it requests none while the job is to be paused.
    void hold(boolean now) {
        synchronized (this) {
            if (held == now) {
                return;
            }
            held = now;
        }
        metrics.hold(now);
        link.note(now ? "is paused before it has workers" : "is not paused any more, and asks for workers");
    }

    private synchronized JobNews news(List<NodeId> workers) {
        return new GraphNews(new JobStatus.News(
                attempt,
                node.name(),
                held ? paused(progress) : progress,
                times.at(clock.instant()),
                workers.stream().map(NodeId::name).toList()));
    }

    private static JobProgress paused(JobProgress progress) {
        return new JobProgress(
                Phase.PAUSED,
                progress.superstep(),
                progress.active(),
                progress.messages(),
                progress.aggregated(),
                progress.checkpointed(),
                progress.checkpointAt(),
                progress.recoveries());
    }
}
