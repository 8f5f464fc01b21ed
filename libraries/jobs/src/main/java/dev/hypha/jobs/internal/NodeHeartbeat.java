package dev.hypha.jobs.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers the slots of a node that can run workers with the master, repeatedly; this is the node's heartbeat. If
/// no master answers any more, the first of the remaining nodes starts one. If it does not, because it may be new and
/// not invited yet, the second one does, and so on.
///
/// It runs in a call, and ends with the call or when the node drains.
public final class NodeHeartbeat {
    /// After the kind's name, the resource that defines how many workers a node can run; without it, one for each
    /// processor.
    private static final String SLOTS = "-slots";

    private static final Logger LOG = LoggerFactory.getLogger(NodeHeartbeat.class);
    private static final Duration BEAT = Duration.ofMillis(500);
    private static final Duration GLANCE = Duration.ofMillis(100);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(2);

    private final JobKind kind;
    private final NodeId node;
    private final DistributedRuntime runtime;
    private final Hosted here;
    private final MasterClient client;
    private long answered = System.nanoTime();

    /// When this node last started a master, if it ever did.
    private @Nullable Long started;

    private NodeHeartbeat(TaskContext task, JobKind kind, Hosted here) {
        this.kind = kind;
        this.node = task.node();
        this.runtime = task.runtime();
        this.here = here;
        this.client = new MasterClient(task.runtime(), kind);
    }

    /// Registers the node until the call is cancelled, or the node drains. Returns at once if the node already
    /// registers.
    public static void attend(TaskContext task, JobKind kind, StoreSettings settings) throws InterruptedException {
        Hosted here = Hosted.by(task.runtime(), kind);
        here.configured()
                .filter(own -> !own.equals(settings))
                .ifPresent(own -> LOG.warn(
                        "HYP-GRAPH-009 the master of {} jobs keeps its records in {}, but jobs.store of node {} names"
                                + " {}: after all nodes were down, this node would not find these jobs; give all nodes"
                                + " the same setting, and restart the master's node",
                        kind.name(),
                        settings.text(),
                        task.node(),
                        own.text()));
        if (here.beginAttendance(settings)) {
            try {
                new NodeHeartbeat(task, kind, here).run();
            } finally {
                here.endAttendance();
            }
        }
    }

    private void run() throws InterruptedException {
        long beaten = System.nanoTime() - BEAT.toNanos();
        while (runtime.self().state() == NodeInfo.State.ACTIVE) {
            if (System.nanoTime() - beaten >= BEAT.toNanos()) {
                beaten = System.nanoTime();
                beat();
            }
            Thread.sleep(GLANCE);
        }
        tell(new MasterRequest.Leave(node));
    }

    private void beat() throws InterruptedException {
        if (tell(new MasterRequest.Register(node, slots()))) {
            answered = System.nanoTime();
        } else if (isToLead()) {
            LOG.info("no master of jobs answers; node {} starts one", node);
            StoreSettings settings = here.attends().orElse(StoreSettings.IN_MEMORY);
            runtime.detach(kind.startMaster(settings).on(Placement.onNode(node)));
            answered = System.nanoTime();
            started = answered;
        }
    }

    private boolean isToLead() {
        int before = MasterClient.active(runtime).indexOf(node);
        long silence = System.nanoTime() - answered;
        boolean isStarting = started != null && System.nanoTime() - started < SILENCE_MAX.toNanos();
        boolean isFirst = before == 0 && client.hasMasterLeft() && !isStarting;
        return isFirst || (before >= 0 && silence > (before + 1) * SILENCE_MAX.toNanos());
    }

    private boolean tell(MasterRequest request) throws InterruptedException {
        try {
            client.ask(request, Duration.ZERO);
            return true;
        } catch (JobException e) {
            LOG.debug("the master does not take {}: {}", request, e.getMessage());
            return false;
        }
    }

    private int slots() {
        long slots = runtime.self().resource(kind.name() + SLOTS);
        return slots > 0
                ? (int) Math.min(slots, Integer.MAX_VALUE)
                : Runtime.getRuntime().availableProcessors();
    }
}
