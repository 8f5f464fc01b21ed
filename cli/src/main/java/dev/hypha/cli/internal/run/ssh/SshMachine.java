package dev.hypha.cli.internal.run.ssh;

import dev.hypha.cli.internal.run.hosts.Machine;
import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.run.workers.OwnSession;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A host that the system's `ssh` reaches, so that the user's configuration, agent and known hosts apply.
public final class SshMachine implements Machine {
    /// A server drops some connections when more than ten have not logged in yet.
    private static final int LOGINS_AT_ONCE = 8;

    /// Hosts start in parallel and again in the background, so `ssh` cannot ask questions. A link that hangs ends after
    /// about 20 seconds. As a master, it would take the user's other logins with it when it ends.
    private static final List<String> OPTIONS = List.of(
            "-T",
            "-oBatchMode=yes",
            "-oConnectTimeout=10",
            "-oServerAliveInterval=5",
            "-oServerAliveCountMax=3",
            "-oControlMaster=no",
            "-oRemoteCommand=none",
            "-oClearAllForwardings=yes");

    private final SshTarget target;
    private final WorkerSize size;

    /// By the server that a login meets first. All hosts of a run share it.
    private final Map<String, Semaphore> logins;

    private final LoginPauses pauses;
    private final List<String> moreOptions;

    // Null until the first login.
    private @Nullable SshConfig config;
    private List<String> optionsForProxy = List.of();

    private SshMachine(
            SshTarget target,
            WorkerSize size,
            Map<String, Semaphore> logins,
            List<String> moreOptions,
            Messages messages) {
        this.moreOptions = moreOptions;
        this.target = target;
        this.size = size;
        this.logins = logins;
        pauses = new LoginPauses(System::nanoTime, text -> messages.say(target.name(), text));
    }

    /// The machines of one run.
    public static List<SshMachine> of(List<SshTarget> targets, WorkerSize size, Messages messages) {
        Map<String, Semaphore> logins = new ConcurrentHashMap<>();
        return targets.stream()
                .map(each -> new SshMachine(each, size, logins, List.of(), messages))
                .toList();
    }

    /// The machine of `--on`. The user's agent would leave with the user, so a run must do without it from the start.
    public static SshMachine withoutAgent(SshTarget target, Messages messages) {
        WorkerSize any = new WorkerSize(Optional.empty(), Optional.empty());
        return new SshMachine(target, any, new ConcurrentHashMap<>(), List.of("-a", "-x"), messages);
    }

    @Override
    public String name() {
        return target.name();
    }

    /// The words `exec sh` mean the same in every login shell.
    @Override
    public RemoteShell logIn() throws IOException, InterruptedException {
        pauses.checkTurn();
        SshConfig known = config();
        String firstServer = known.proxy().orElse(known.get("hostname") + " " + known.get("port"));
        Semaphore turns = logins.computeIfAbsent(firstServer, _ -> new Semaphore(LOGINS_AT_ONCE, true));
        turns.acquire();
        try {
            Carrier ssh = Carrier.start(OwnSession.withTerminal(command()), Carrier.Ending.KILL);
            RemoteShell shell =
                    RemoteShell.logIn(ssh, RemoteShell.LOGIN_MAX, new SshFailures(target, known.get("proxyjump")));
            pauses.loggedIn();
            return shell;
        } catch (LaunchException e) {
            pauses.failed(e);
            throw e;
        } finally {
            turns.release();
        }
    }

    private SshConfig config() throws InterruptedException {
        if (config == null) {
            SshConfig read = SshConfig.of(target.arguments());
            optionsForProxy = read.optionsForProxy();
            config = read;
        }
        return config;
    }

    /// Behind NAT, the host does not know the address at which this machine reaches it.
    @Override
    public Site describe(RemoteShell shell) throws IOException, InterruptedException {
        String own = shell.call("own_address");
        List<InetAddress> dialled = List.of(InetAddress.getAllByName(
                config().proxy().isPresent() ? own : config().get("hostname").orElse(own)));
        String outer = dialled.contains(InetAddress.getByName(own))
                ? own
                : dialled.getFirst().getHostAddress();
        return new Site(own, own, outer, size, Optional.empty(), false, Map.of());
    }

    @Override
    public boolean takesMoreLogins() {
        return true;
    }

    @Override
    public Optional<RemoteShell> logInAgain() throws IOException, InterruptedException {
        return Optional.of(logIn());
    }

    private List<String> command() {
        return Stream.of(List.of("ssh"), OPTIONS, moreOptions, optionsForProxy, target.arguments(), List.of("exec sh"))
                .flatMap(List::stream)
                .toList();
    }
}
