package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.worker.RunLog;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.transport.Endpoint;
import java.util.List;
import java.util.Optional;

/// Stands in for the workers in a dry run. A node in this JVM serves libraries, such as for a shared value, and gets no
/// call of the program.
public final class DryWorkers implements Workers {
    private static final String NAME = "dry-run";

    private final WorkerPlan plan;
    private final Messages messages;
    private final WorkerList list = new WorkerList();
    private final RunAuthority authority = new RunAuthority();
    private final ProgramClients clients;
    private volatile Optional<ClusterRuntime> standIn = Optional.empty();

    public DryWorkers(WorkerPlan plan, Messages messages) {
        this.plan = plan;
        this.messages = messages;
        RunLog.start();
        clients = new ProgramClients(plan, list, authority, () -> List.of(NAME));
    }

    @Override
    public void launch(RunDescription run) {
        ClusterRuntime node = list.newMember(authority.issue(SpiffeId.Role.NODE, NAME), false, WorkerList.OUTAGE_MAX)
                .listen(new Endpoint.Tcp("127.0.0.1", 0))
                .start();
        standIn = Optional.of(node);
        Endpoint.Tcp at = (Endpoint.Tcp) node.endpoint().orElseThrow();
        list.put(new WorkerList.Entry(NAME, at, at), dialler -> dialler.connect(at));
        clients.firstWorkersRun();
    }

    @Override
    public void start(RunDescription run, List<RuntimeListener> listeners) throws InterruptedException {
        List<String> names = plan.group().hosts().stream().map(Host::name).toList();
        String hosts = plan.isOnThisMachine()
                ? Messages.count(names.size(), "worker") + " on this machine"
                : "workers on " + String.join(", ", names);
        messages.say(
                "a dry run: main runs and may replace its output files, but no function does. A real run would start "
                        + plan.group().scheduler().request().orElse(hosts));
    }

    @Override
    public ClusterRuntime connect(Program program, List<RuntimeListener> listeners) {
        ClusterRuntime client = clients.add(listeners);
        NodeBridge.of(client).sendNoCalls();
        clients.awaitWorkersAtFirstUse(client);
        return client;
    }

    /// The stand-in has the programs of this machine.
    @Override
    public Optional<ClusterRuntime> clientWithWorkers() {
        return clients.anyWithWorkers().filter(_ -> plan.isOnThisMachine());
    }

    @Override
    public Optional<Launcher.Image> image() {
        return plan.group().scheduler().image();
    }

    @Override
    public boolean inheritVariables() {
        return plan.group().inheritsVariables();
    }

    @Override
    public void end(boolean hasReturned) {
        RunLog.hideBreaks();
        standIn.ifPresent(ClusterRuntime::kill);
    }
}
