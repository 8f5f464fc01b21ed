package dev.hypha.jobs.internal;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.Services;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;

/// Brings jobs back on a node whose configuration names a store for them. It invites its own node, as a master would.
/// So the node's [NodeHeartbeat] starts a master if none answers, by the same rules that replace a lost one.
public final class JobsService implements NodeService {
    private static final Logger LOG = NodeLog.of(JobsService.class);

    /// How long a node that knows no other waits before it takes itself for the whole cluster.
    private static final Duration MEETING = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final DistributedRuntime node;
    private final List<BackgroundLoop> loops = new CopyOnWriteArrayList<>();

    private JobsService(DistributedRuntime node) {
        this.node = node;
    }

    /// Listed in `META-INF/services`.
    public static final class Provider implements NodeService.Provider {
        /// For [java.util.ServiceLoader].
        public Provider() {}

        @Override
        public String name() {
            return JobsLibrary.SECTION;
        }

        @Override
        public NodeService start(NodeServices node) {
            return new JobsService(node.runtime());
        }
    }

    @Override
    public void ready(DistributedRuntime runtime) {
        StoreSettings store = StoreSettings.configuredOn(node).orElseThrow();
        check(store);
        for (JobKind.Provider each : Services.load(JobKind.Provider.class)) {
            loops.add(new BackgroundLoop("job-return", new Attendance(each.kind(), store)).start());
        }
    }

    /// Refuses a store that can never work. One that is down may only start later than the node.
    private static void check(StoreSettings store) {
        try {
            if (!StoreSettings.isShared(store.store())) {
                throw new IllegalStateException("HYP-CONF-002 jobs.store must be a store that the nodes share, such as"
                        + " file, redis or jdbc, was '" + store.store() + "'");
            }
            store.open().close();
        } catch (CheckpointException e) {
            if (e.kind() == CheckpointException.Kind.CONFIGURATION) {
                throw new IllegalStateException("HYP-CONF-004 the section 'jobs' is wrong: " + e.getMessage(), e);
            }
            LOG.warn("HYP-GRAPH-007 jobs wait until the store of jobs.store can be opened: {}", e.getMessage());
        }
    }

    /// Does not end with the first invitation: a heartbeat is a call, which ends if its node is fenced.
    private final class Attendance implements BackgroundLoop.Round {
        private final JobKind kind;
        private final StoreSettings store;
        private final Hosted here;
        private boolean hasWaited;
        private String reported = "";

        Attendance(JobKind kind, StoreSettings store) {
            this.kind = kind;
            this.store = store;
            this.here = Hosted.by(node, kind);
        }

        @Override
        public Duration run() throws InterruptedException {
            if (!hasWaited) {
                awaitOthers();
                hasWaited = true;
            }
            if (here.isAttending() || node.self().state() != NodeInfo.State.ACTIVE) {
                return PAUSE;
            }
            NodeId self = node.self().id();
            Call<?> invitation = kind.invite(store).on(Placement.onNode(self)).within(PATIENCE);
            if (node.explain(invitation).chosen().isPresent()
                    && node.spawn(invitation).outcome() instanceof Outcome.Failed<?> failed) {
                if (!failed.failure().code().equals(reported)) {
                    reported = failed.failure().code();
                    LOG.warn(
                            "HYP-GRAPH-007 node {} cannot take part in {} jobs, and keeps trying: {} {}",
                            self,
                            kind.name(),
                            reported,
                            failed.failure().message());
                }
                return PATIENCE;
            }
            return PAUSE;
        }
    }

    /// A node that joins a cluster must not replace a master that it merely has not met yet.
    private void awaitOthers() throws InterruptedException {
        long begun = System.nanoTime();
        while (!(node.nodes().size() > 1 && MasterClient.hasMetAll(node))
                && System.nanoTime() - begun < MEETING.toNanos()) {
            Thread.sleep(PAUSE);
        }
    }

    @Override
    public void leave() {
        stop();
    }

    @Override
    public void stop() {
        loops.forEach(BackgroundLoop::close);
    }
}
