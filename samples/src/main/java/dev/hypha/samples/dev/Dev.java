package dev.hypha.samples.dev;

import dev.hypha.alerts.console.AlertSettings;
import dev.hypha.alerts.console.AlertsConsole;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.ConsoleBuilder;
import dev.hypha.console.Tokens;
import dev.hypha.console.spi.Finding;
import dev.hypha.samples.workers.QuietLog;
import dev.hypha.security.Permission;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.policy.Policy;
import dev.hypha.spi.internal.ConsoleAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs a cluster with a console on this machine until the process is stopped.
@Command(name = "hypha dev", description = "Starts worker processes, a console and a small load on this machine.")
public final class Dev implements Callable<Integer> {
    private static final int NODES_MAX = 16;
    private static final int PORT_MAX = 65_535;

    /// The developer also sees the values of durable calls, which a console without a policy hides.
    private static final Policy RIGHTS = Policy.builder()
            .allow("dev", rule -> rule.principals("*").functions("*").permissions(Permission.values()))
            .allow("dev-values", rule -> rule.principals("*").functions("*").shows("arguments", "result"))
            .build();

    @Option(names = "--nodes", paramLabel = "N", description = "How many workers, 1 to 16 (default 3).")
    private int nodes = 3;

    @Option(names = "--port", paramLabel = "PORT", description = "The console's port (default 7100, or any free one).")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "An address under which you reach the console, such as that of a proxy; repeat for more.")
    private List<URI> urls = List.of();

    @Option(names = "--no-load", description = "Start no tasks and no stream.")
    private boolean noLoad;

    @Option(
            names = "--unit",
            paramLabel = "[NAME=]FILES",
            description = "Jars, folders of classes or a module to deploy, and again when they change.")
    private List<String> units = List.of();

    @Option(names = "--alerts", paramLabel = "FILE", description = "The receivers and thresholds of alerts.")
    private Optional<Path> alerts = Optional.empty();

    @Option(names = "--shared", description = "Let every user of this machine connect, and run code as you.")
    private boolean shared;

    private Dev() {}

    /// Runs the cluster.
    ///
    /// @param arguments see `./hypha dev --help`
    public static void main(String[] arguments) {
        QuietLog.errors();
        System.exit(new CommandLine(new Dev()).execute(arguments));
    }

    @Override
    public Integer call() throws InterruptedException {
        if (nodes < 1 || nodes > NODES_MAX) {
            return fail("--nodes must be from 1 to " + NODES_MAX + ", was " + nodes, CommandLine.ExitCode.USAGE);
        }
        if (port.filter(it -> it < 0 || it > PORT_MAX).isPresent()) {
            return fail(
                    "--port must be from 0 to " + PORT_MAX + ", was " + port.orElseThrow(), CommandLine.ExitCode.USAGE);
        }
        List<DevUnits.Watched> watched;
        try {
            watched = units.stream().map(DevUnits.Watched::new).toList();
        } catch (IllegalArgumentException e) {
            return fail("--unit: " + e.getMessage(), CommandLine.ExitCode.USAGE);
        }
        AlertSettings settings;
        try {
            urls.forEach(ConsoleAddress::check);
            // Like all else of a dev cluster, its alerts end with it.
            settings = alerts.map(AlertSettings::load).orElse(AlertSettings.DEFAULT);
        } catch (IllegalArgumentException e) {
            return fail(String.valueOf(e.getMessage()), CommandLine.ExitCode.USAGE);
        }
        try {
            run(watched, settings);
            return CommandLine.ExitCode.OK;
        } catch (IOException | UncheckedIOException e) {
            return fail(String.valueOf(e.getMessage()), CommandLine.ExitCode.SOFTWARE);
        }
    }

    private static int fail(String message, int code) {
        System.err.println("hypha: " + message);
        return code;
    }

    private void run(List<DevUnits.Watched> watched, AlertSettings settings) throws IOException, InterruptedException {
        System.out.println("Starting " + Finding.text(nodes, "worker") + " ...");
        DevAccess access = access();
        DevCluster cluster = DevCluster.start(nodes, access);
        ClusterRuntime runtime = ClusterRuntime.builder()
                .cluster(DevCluster.NAME)
                .node("console")
                .client()
                .security(access.security())
                .peers(cluster.endpoints())
                .connectTimeout(Duration.ofMinutes(1))
                .start();
        String token = Tokens.random();
        Console console = listen(Console.builder(runtime)
                .token("developer", token)
                .policy(() -> RIGHTS)
                .part((_, _) -> new DevPart(cluster, runtime))
                .part(new AlertsConsole(settings)));
        System.out.println();
        Stream.concat(Stream.of(console.address()), urls.stream())
                .forEach(url -> System.out.println("  " + ConsoleAddress.withToken(url, token)));
        System.out.println();
        System.out.println(
                "Open this address. The screen 'Dev cluster' has a button that kills a node. Ctrl-C ends everything.");
        Path key = cluster.folder().resolve("deploy.key");
        cluster.key().write(key);
        System.out.println("Commands reach it with --cluster " + DevCluster.NAME + " --peer " + cluster.endpoints()[0]
                + ", and deploy with --deploy-key " + key);
        if (!watched.isEmpty()) {
            Thread.startVirtualThread(new DevUnits(runtime, cluster.key(), watched)::watch);
        }
        if (noLoad) {
            new CountDownLatch(1).await();
        } else {
            ShopLoad.run(runtime, cluster.folder());
        }
    }

    private DevAccess access() {
        if (shared) {
            return DevAccess.ALL_USERS;
        }
        try {
            var _ = DevAccess.OWN_USER.security();
            return DevAccess.OWN_USER;
        } catch (SecurityRefusal e) {
            System.err.println("hypha: warning: every user of this machine can run code as you: " + e.getMessage());
            return DevAccess.ALL_USERS;
        }
    }

    private Console listen(ConsoleBuilder builder) {
        urls.forEach(builder::url);
        try {
            return builder.listen(loopback(port.orElse(Console.DEFAULT_PORT))).start();
        } catch (UncheckedIOException e) {
            if (port.isPresent()) {
                throw e;
            }
            System.out.println("Port " + Console.DEFAULT_PORT + " is taken, so the console uses another one.");
            return builder.listen(loopback(0)).start();
        }
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
