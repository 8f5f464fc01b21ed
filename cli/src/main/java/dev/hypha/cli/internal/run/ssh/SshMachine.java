package dev.hypha.cli.internal.run.ssh;

import dev.hypha.cli.internal.run.hosts.Machine;
import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.run.workers.OwnSession;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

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

    /// The configuration of `ssh` for this host; empty until it is read.
    private final Map<String, String> settings = new HashMap<>();

    private SshMachine(SshTarget target, WorkerSize size, Map<String, Semaphore> logins) {
        this.target = target;
        this.size = size;
        this.logins = logins;
    }

    /// The machines of one run.
    public static List<SshMachine> of(List<SshTarget> targets, WorkerSize size) {
        Map<String, Semaphore> logins = new ConcurrentHashMap<>();
        return targets.stream().map(each -> new SshMachine(each, size, logins)).toList();
    }

    @Override
    public String name() {
        return target.name();
    }

    /// The words `exec sh` mean the same in every login shell.
    @Override
    public RemoteShell logIn() throws IOException, InterruptedException {
        Semaphore turns = logins.computeIfAbsent(firstServer(), _ -> new Semaphore(LOGINS_AT_ONCE, true));
        turns.acquire();
        try {
            Carrier ssh = Carrier.start(OwnSession.withTerminal(ssh(OPTIONS, List.of("exec sh"))), Carrier.Ending.KILL);
            SshFailures failures = new SshFailures(target, Optional.ofNullable(settings.get("proxyjump")));
            return RemoteShell.logIn(ssh, RemoteShell.LOGIN_MAX, failures);
        } finally {
            turns.release();
        }
    }

    private String firstServer() throws InterruptedException {
        if (settings.isEmpty()) {
            Tool.Result result = Tool.run(ssh(List.of("-G"), List.of()), "", RemoteShell.LOGIN_MAX);
            if (result.exitCode() == Tool.NOT_FOUND) {
                throw LaunchException.ofLogin(
                        "ssh cannot be started (" + result.errors() + "); install the client of OpenSSH");
            }
            result.output()
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .forEach(words -> settings.put(words[0], words[words.length - 1]));
        }
        return proxy().orElse(settings.get("hostname") + " " + settings.get("port"));
    }

    private Optional<String> proxy() {
        return Optional.ofNullable(settings.get("proxyjump"))
                .map(jumps -> jumps.split(",", -1)[0])
                .or(() -> Optional.ofNullable(settings.get("proxycommand")));
    }

    /// Behind NAT, the host does not know the address at which this machine reaches it.
    @Override
    public Site describe(RemoteShell shell) throws IOException, InterruptedException {
        String own = shell.call("own_address");
        List<InetAddress> dialled =
                List.of(InetAddress.getAllByName(proxy().isPresent() ? own : settings.getOrDefault("hostname", own)));
        String outer = dialled.contains(InetAddress.getByName(own))
                ? own
                : dialled.getFirst().getHostAddress();
        return new Site(own, own, outer, size, Optional.empty(), false);
    }

    @Override
    public boolean takesMoreLogins() {
        return true;
    }

    @Override
    public Optional<RemoteShell> logInAgain() throws IOException, InterruptedException {
        return Optional.of(logIn());
    }

    private List<String> ssh(List<String> options, List<String> remoteCommand) {
        return Stream.of(List.of("ssh"), options, target.arguments(), remoteCommand)
                .flatMap(List::stream)
                .toList();
    }
}
