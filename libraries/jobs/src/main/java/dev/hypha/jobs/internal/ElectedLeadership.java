package dev.hypha.jobs.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leadership of a master that consensus has elected. A second master cannot begin while it lasts.
///
/// The terms are still claimed in the store. So they continue the stored ones, and a node without coordination sees
/// them during an upgrade.
record ElectedLeadership(Hold hold, Leadership terms) implements Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(MasterTask.class);
    private static final String LOCK = "hypha/job-master";

    /// Outlasts an election of Raft with its default timeouts.
    private static final Duration TTL = Duration.ofSeconds(8);

    /// Waits for the leadership, if the node has replicated coordination. Returns empty if it is not elected.
    static Optional<Leadership> seek(DistributedRuntime runtime, JobKind kind, Leadership terms)
            throws InterruptedException {
        if (!Coordination.isReplicated(runtime)) {
            return Optional.of(terms);
        }
        try {
            String name = kind.name().equals("graph") ? LOCK : LOCK + "-" + kind.name();
            return Optional.of(new ElectedLeadership(Coordination.of(runtime).lock(name, TTL, TTL), terms));
        } catch (CoordinationException e) {
            LOG.info("node {} is not elected to lead jobs: {}", runtime.self().id(), e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public long begin() {
        return terms.begin();
    }

    @Override
    public boolean holds(long term) {
        return hold.valid() && terms.holds(term);
    }

    @Override
    public void close() {
        hold.close();
    }
}
