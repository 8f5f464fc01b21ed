package dev.hypha.cli.internal.run.workers;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.FunctionLoad;
import dev.hypha.core.NodeActivity;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.Launcher;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Keeps the workers of a scheduler that a run needs: all of them, or with `--idle-timeout` those that have calls, and
/// as many more as calls wait. Each [Supervisor] that is not resting then asks for its machine until it has one.
final class SchedulerLoop implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /// Each look asks all workers.
    private static final int PERIODS_PER_LOOK = 5;

    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

    private final Scheduler scheduler;
    private final List<Supervisor> supervisors;
    private final ProgramClients clients;
    private final WorkerPlan plan;
    private final Messages messages;
    private final Optional<WorkerDemand> demand;
    private final BackgroundLoop loop = new BackgroundLoop(RunThreads.named("scheduler"), this::keep);
    private int periods;

    SchedulerLoop(WorkerPlan plan, List<Supervisor> supervisors, ProgramClients clients, Messages messages) {
        this.scheduler = plan.group().scheduler();
        this.supervisors = supervisors;
        this.clients = clients;
        this.plan = plan;
        this.messages = messages;
        demand = plan.idleTimeout().map(WorkerDemand::new);
    }

    void start() {
        loop.startAfter(PERIOD);
    }

    private Duration keep() throws IOException, InterruptedException {
        scheduler.keep(supervisors.size() - in(Supervisor.State.RESTING).size());
        Optional<ClusterRuntime> client = clients.anyWithWorkers();
        if (demand.isPresent() && client.isPresent() && ++periods % PERIODS_PER_LOOK == 0) {
            Set<NodeId> holders = Launcher.current().map(Launcher::keptWorkers).orElse(Set.of());
            List<String> kept = supervisors.stream()
                    .map(Supervisor::name)
                    .filter(name -> plan.traits().singlesOut(name) || holders.contains(new NodeId(name)))
                    .toList();
            follow(demand.get().look(loads(client.get()), clients.callsWithoutWorker(), kept, System.nanoTime()));
        }
        return PERIOD;
    }

    private List<Supervisor> in(Supervisor.State state) {
        return supervisors.stream().filter(each -> each.state() == state).toList();
    }

    private Map<String, WorkerDemand.Load> loads(ClusterRuntime client) throws InterruptedException {
        List<NodeId> running = in(Supervisor.State.RUNNING).stream()
                .map(each -> new NodeId(each.name()))
                .toList();
        Map<String, WorkerDemand.Load> loads = new HashMap<>();
        client.operator()
                .waiting(ANSWER_MAX)
                .asking(running)
                .activity()
                .answered()
                .forEach((worker, activity) -> loads.put(worker.name(), loadOf(activity)));
        return loads;
    }

    private static WorkerDemand.Load loadOf(NodeActivity activity) {
        FunctionLoad all = activity.functions().values().stream()
                .map(FunctionActivity::load)
                .reduce(FunctionLoad.NONE, FunctionLoad::plus);
        return new WorkerDemand.Load(all.running() + all.waiting() + all.queued(), all.queued(), activity.ended());
    }

    private void follow(WorkerDemand.Change change) {
        if (!change.giveBack().isEmpty()) {
            messages.say("giving back " + Messages.count(change.giveBack().size(), "worker") + " after "
                    + Durations.text(plan.idleTimeout().orElseThrow()) + " without a call");
            supervisors.stream()
                    .filter(each -> change.giveBack().contains(each.name()))
                    .forEach(Supervisor::rest);
        }
        List<Supervisor> resumed = in(Supervisor.State.RESTING).stream()
                .limit(Math.max(0, change.more() - in(Supervisor.State.STARTING).size()))
                .toList();
        if (!resumed.isEmpty()) {
            messages.say("asking for " + Messages.count(resumed.size(), "more worker") + ", as calls wait");
            resumed.forEach(Supervisor::resume);
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
