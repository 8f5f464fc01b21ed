package dev.hypha.spring;

import dev.hypha.spring.internal.StartHold;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StandbyStream;
import dev.hypha.stream.StreamJob;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.SmartLifecycle;

/// Runs a job of `dev.hypha:stream` as a bean, in one replica of the application at a time. The replicas agree by the
/// job's store of checkpoints, so they must share it. The health indicator `hyphaStreams` reports on all such beans.
///
/// The job starts when the application is ready, or after `hypha.ready-timeout`. It stops before the node and the
/// other beans, with a last checkpoint.
public final class StreamJobBean implements SmartLifecycle, ApplicationContextAware {
    private final StreamJob job;
    private volatile @Nullable StandbyStream standby;
    private Supplier<Optional<StartHold>> hold = Optional::empty;
    private Supplier<Map<String, StreamJobBean>> beans = Map::of;

    private StreamJobBean(StreamJob job) {
        this.job = job;
    }

    /// Wraps a job with checkpoints. Do not change or start it afterwards.
    public static StreamJobBean of(StreamJob job) {
        return new StreamJobBean(job);
    }

    /// The name of the job.
    public String name() {
        return job.name();
    }

    /// The job, if this replica runs it.
    public Optional<RunningStream> running() {
        return Optional.ofNullable(standby).flatMap(StandbyStream::running);
    }

    /// Why the job has failed in this replica, or why its store cannot be used.
    public Optional<String> problem() {
        return Optional.ofNullable(standby).flatMap(StandbyStream::problem);
    }

    @Override
    public synchronized void setApplicationContext(ApplicationContext given) {
        hold = () -> Optional.ofNullable(given.getBeanProvider(StartHold.class).getIfAvailable());
        beans = () -> given.getBeansOfType(StreamJobBean.class);
    }

    @Override
    public synchronized void start() {
        if (standby == null) {
            refuseNamesakes();
            long startedNanos = System.nanoTime();
            Optional<StartHold> runners = hold.get();
            standby = job.startOnOneReplica(
                    () -> runners.filter(it -> it.isHoldingSince(startedNanos)).isEmpty());
        }
    }

    /// They would count as replicas of one job, and so only one of them would ever run.
    private void refuseNamesakes() {
        List<String> namesakes = beans.get().entrySet().stream()
                .filter(each -> each.getValue().name().equals(name()))
                .map(Map.Entry::getKey)
                .toList();
        if (namesakes.size() > 1) {
            throw new IllegalStateException("the jobs of the beans " + namesakes + " all have the name '" + name()
                    + "'; give each its own with StreamJob.named");
        }
    }

    @Override
    public synchronized void stop() {
        Optional.ofNullable(standby).ifPresent(StandbyStream::close);
        standby = null;
    }

    @Override
    public boolean isRunning() {
        return standby != null;
    }
}
