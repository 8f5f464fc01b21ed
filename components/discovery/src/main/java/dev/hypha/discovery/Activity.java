package dev.hypha.discovery;

import dev.hypha.discovery.DiscoveryProblem.Kind;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.BugRecord;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.Backoff;
import java.time.Duration;
import org.slf4j.Logger;

/// Repeats a task, such as looking for nodes or announcing this one, on a separate virtual thread until it
/// is closed.
///
/// A failed round is reported, and repeated after the pause of [Backoff].
final class Activity {
    /// One run of the task.
    @FunctionalInterface
    interface Round {
        /// Runs the task once.
        ///
        /// @return how long to wait before the next round
        Duration run() throws DiscoveryFailedException, InterruptedException;
    }

    private static final Logger LOG = NodeLog.of(Activity.class);

    private final String name;
    private final Round round;
    private final Backoff backoff;
    private final Reports reports;

    private Activity(String name, Round round, Backoff backoff, Reports reports) {
        this.name = name;
        this.round = round;
        this.backoff = backoff;
        this.reports = reports;
    }

    /// Starts an activity.
    ///
    /// @param name the name of the thread; it also separates the problems of this activity from those of others
    static BackgroundLoop start(String name, Round round, Backoff backoff, Reports reports) {
        return new BackgroundLoop("hypha-discovery-" + name, new Activity(name, round, backoff, reports)::next).start();
    }

    private Duration next() throws InterruptedException {
        try {
            Duration wait = round.run();
            reports.succeeded(name);
            backoff.reset();
            return wait;
        } catch (DiscoveryFailedException e) {
            reports.failed(name, e.problem());
        } catch (RuntimeException e) {
            BugRecord.caught(name, e);
            LOG.debug("{} has failed unexpectedly", name, e);
            reports.failed(
                    name,
                    new DiscoveryProblem(
                            Kind.UNREACHABLE,
                            name,
                            "an unexpected exception: " + e,
                            "the log has its stack trace at level DEBUG; the attempt is repeated"));
        }
        return backoff.next();
    }
}
