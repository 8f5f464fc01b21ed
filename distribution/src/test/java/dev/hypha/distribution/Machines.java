package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.Installed;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A user's machine and the hosts `host-1`, `host-2` and so on, which a script of `src/test/servers` runs in namespaces
/// of its own. Nothing of them is left after [#close], or after this JVM has been killed.
///
/// This JVM reaches none of their addresses. Programs do, behind the words of [#onUsersMachine].
final class Machines implements AutoCloseable {
    private static final Path SCRIPTS = Checkout.file("distribution/src/test/servers");

    /// Has the configurations, logs and homes, until the machines end.
    final Path folder;

    final List<String> hosts;
    private final Process script;
    /// The folder in `/proc` of a process in the router's namespaces.
    private final Path router;

    private Machines(String name, Path parent, int count) throws IOException, InterruptedException {
        Programs.need(Programs.attempt("unshare", "--net", "--mount", "true").exit() == 0, "root");
        Programs.need(areInstalled("nft", "ip"), "nftables and iproute2");
        folder = parent.toRealPath().resolve(name);
        hosts = IntStream.rangeClosed(1, count).mapToObj(it -> "host-" + it).toList();
        // It must outlive this JVM to clean up. So it is no ChildJvm, and has its own process group.
        script = Programs.builder(List.of("setsid", SCRIPTS.resolve(name + ".sh"), folder, count))
                .start();
        awaitReady();
        router = Path.of("/proc/" + script.children().findFirst().orElseThrow().pid());
    }

    /// Starts hosts with an `sshd` each, behind a jump host. Skips the test if the machine lacks something.
    static Machines behindJumpHost(Path parent, int hosts) throws IOException, InterruptedException {
        Programs.need(areInstalled("sshd"), "sshd");
        return new Machines("ssh", parent, hosts);
    }

    /// Starts Slurm, with the user's machine as its login node. Skips the test if the machine lacks something.
    static Machines withSlurm(Path parent, int nodes) throws IOException, InterruptedException {
        Programs.need(areInstalled("munged", "slurmctld", "slurmd", "srun"), "Slurm");
        Programs.need(areInstalled("sshd"), "sshd");
        return new Machines("slurm", parent, nodes);
    }

    private static boolean areInstalled(String... programs) {
        return Stream.of(programs)
                .allMatch(it -> Installed.program(it).isPresent() || Files.isExecutable(Path.of("/usr/sbin", it)));
    }

    private void awaitReady() throws IOException {
        StringBuilder output = new StringBuilder();
        for (String line = ""; !line.equals("ready"); output.append(line).append('\n')) {
            line = script.inputReader().readLine();
            assertNotNull(line, () -> "the servers did not start:\n" + output);
        }
    }

    /// Gives the hosts the jars and classes of earlier tests, for a test that is not about a first start. They begin
    /// without these in a full trial, if there are none yet, or if they are on another file system.
    void fillCaches() throws InterruptedException {
        if (Trial.FULL) {
            return;
        }
        String received = "hypha/run/received";
        // Hard links, because an archive of classes belongs to the inodes of its jars.
        String link = "mkdir -p \"$1\" && ln \"$0\"/*.jar \"$0\"/*-classes \"$1\"";
        for (String host : hosts) {
            Path own = folder.resolve("homes").resolve(host);
            Path cache = (Files.exists(own) ? own : folder.resolve("home")).resolve(".cache");
            Programs.attempt("sh", "-c", link, SshServer.SHARED_CACHE.resolve(received), cache.resolve(received));
        }
    }

    /// The words before a command that runs on the user's machine.
    List<String> onUsersMachine() {
        return on("user");
    }

    private List<String> on(String machine) {
        return List.of(
                "nsenter",
                "--net=" + networkFile(machine),
                SCRIPTS.resolve("as-machine.sh").toString(),
                folder.toString(),
                machine);
    }

    private Path networkFile(String machine) {
        return router.resolve("root/run/netns/" + machine);
    }

    /// Drops all packets from and to the user's machine. No connection is reset.
    void cutUsersLink() throws InterruptedException {
        addRule("user_link drop");
    }

    void restoreUsersLink() throws InterruptedException {
        changeRules("flush chain ip router user_link");
    }

    /// Limits both directions of the user's link.
    ///
    /// @param rate such as `10mbit`
    void throttleUsersLink(String rate) throws InterruptedException {
        String limit = "/usr/sbin/tc qdisc add dev %s root tbf rate " + rate + " burst 32kb latency 200ms";
        Programs.run("nsenter", "--net=" + router.resolve("ns/net"), "sh", "-c", limit.formatted("user"));
        Programs.run("nsenter", "--net=" + networkFile("user"), "sh", "-c", limit.formatted("eth0"));
    }

    /// Lets all machines reach a port of the gate's loopback at the name `gate`.
    void exposeOnGate(int port) throws InterruptedException {
        addRule("allowed oifname gate tcp dport " + port + " accept");
        runOnGate("sh", "-c", "echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet");
        runOnGate("/usr/sbin/nft", """
                add table ip gate
                add chain ip gate incoming { type nat hook prerouting priority -100; }
                add rule ip gate incoming tcp dport %d dnat to 127.0.0.1
                """.formatted(port));
    }

    /// Drops all packets from one host to another.
    void blockBetweenHosts() throws InterruptedException {
        addRule("between_hosts drop");
    }

    /// Kills all that users run on a host, as a restart of it would.
    void killProcessesOf(String host) throws IOException {
        processesOf(host).forEach(ProcessHandle::destroyForcibly);
    }

    /// What runs on a host or the gate, except the servers.
    List<ProcessHandle> processesOf(String host) throws IOException {
        return Network.of(networkFile(host)).processes().stream()
                .filter(each -> !Network.commandOf(each)
                        .matches("(: )?(sshd|sshd-session|munged|slurmctld|slurmscriptd|slurmd|slurmstepd)[: ].*"))
                .toList();
    }

    /// Lets the user's machine reach all ports of the hosts.
    void openAllPorts() throws InterruptedException {
        addRule("allowed accept");
    }

    private void addRule(String rule) throws InterruptedException {
        changeRules("add rule ip router " + rule);
    }

    private void changeRules(String command) throws InterruptedException {
        Programs.run("nsenter", "--net=" + router.resolve("ns/net"), "/usr/sbin/nft", command);
    }

    /// Runs a command in the network of the jump host or controller, which no test cuts off.
    String runOnGate(Object... words) throws InterruptedException {
        return Programs.run(RunFixture.join(words, on("gate").toArray()));
    }

    /// The words before a command that has the gate's network, but this machine's files.
    List<String> inGatesNetwork() {
        return List.of("nsenter", "--net=" + networkFile("gate"));
    }

    /// The commands that run on the hosts, except the servers' own.
    List<String> processes() throws IOException {
        List<String> commands = new ArrayList<>();
        for (String host : hosts) {
            processesOf(host).forEach(each -> commands.add(host + ": " + Network.commandOf(each)));
        }
        return commands;
    }

    /// The files in the homes and the temporary folders, except cached code and the counters of killed JVMs.
    List<String> files() throws InterruptedException {
        String found = Programs.attempt("find", folder, "-mindepth", 2, "-type", "f", "-printf", "%P\\n")
                .output();
        return found.lines()
                .filter(file -> file.matches("(home|homes|tmp)/.*"))
                .filter(file -> !file.matches(".*(\\.jar|-classes(\\.list\\..*)?|/hsperfdata_.*)"))
                .toList();
    }

    /// Ends all processes of the machines at once, and waits until the hosts are gone.
    @Override
    public void close() throws IOException {
        if (script.isAlive()) { // those of the user are not the script's
            Network.of(networkFile("user")).processes().forEach(ProcessHandle::destroyForcibly);
        }
        script.getOutputStream().close();
        assertEquals(0, script.onExit().join().exitValue(), "the exit code of the servers' script");
    }
}
