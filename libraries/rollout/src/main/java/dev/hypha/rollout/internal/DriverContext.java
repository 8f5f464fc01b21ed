package dev.hypha.rollout.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.coordination.Subscription;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the driver of a node works with, in all its [sessions][DriverSession].
public record DriverContext(
        DistributedRuntime runtime,
        PlanStore planStore,
        ExtensionRegistry registry,
        TaskCheckpoints checkpoints,
        DriverMetrics metrics) {
    /// All of a driver logs under the name of its public class, which users have in their log settings.
    static final Logger LOG = LoggerFactory.getLogger("dev.hypha.rollout.RolloutDriver");

    /// Runs for leader, and drives whenever this node is elected.
    ///
    /// @param takeover how long the driver may be silent before the next one takes over
    public Subscription runForLeader(Duration takeover) {
        return planStore.coordination.stand(
                PlanStore.DRIVER_LOCK, takeover, leadership -> new DriverSession(this, leadership).run());
    }

    String node() {
        return runtime.self().id().name();
    }
}
