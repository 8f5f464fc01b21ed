package dev.hypha.cluster;

import dev.hypha.DrainReport;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.core.Observation;
import dev.hypha.core.internal.bridge.FullHeapExit;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The `node` command: starts a worker, prints one line when it is ready, and drains it when the process is asked
/// to end.
///
/// Exit codes: 0 when it has drained and nothing was lost, 1 when the node could not start, 2 for wrong
/// usage, 3 when it has drained and calls were lost, 4 when it could not go on.
@Command(
        name = "hypha node",
        description = "Runs a worker for the functions on its class path.",
        footer = {
            "",
            "A jar on its class path can bind the objects that functions are methods of, and",
            "set labels, by a dev.hypha.spi.NodeSetup that it lists in META-INF/services;",
            "docs/calls.md shows one.",
            "",
            "Flags override environment variables (HYPHA_LISTEN and so on), which override the file.",
            "SIGTERM and SIGINT drain the node: it refuses new calls and completes those that it has.",
            "Exit code 0: drained, nothing lost; 1: the node could not start; 2: wrong usage; 3: drained, calls lost;"
                    + " 4: the node could not go on, for example without memory."
        })
public final class NodeCommand implements Callable<Integer> {
    private static final int DRAINED = 0;
    private static final int NOT_STARTED = 1;
    private static final int CALLS_LOST = 3;
    static final int BROKEN = 4;
    private static final String METRICS_LISTEN = "127.0.0.1:0";

    private static final String NO_FUNCTIONS = """
            WARNING: no distributed functions are on the class path of this node, so it can run nothing.
              - Put the jars with your functions on the class path, beside Hypha's own.
              - Check that the annotation processor dev.hypha:processor ran when they were compiled: each such jar
                has a file META-INF/services/dev.hypha.spi.Catalogue. If you merge jars, merge these files.""";

    private final Map<String, String> environment;
    private final UnaryOperator<ClusterRuntimeBuilder> changes;
    private final Consumer<LogFormat> logging;

    @Spec
    private @Nullable CommandSpec spec;

    private volatile boolean signalled;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration: .yaml, .yml or .properties; docs/configuration.md lists the keys.")
    private @Nullable Path config;

    @Option(names = "--name", paramLabel = "NAME", description = "The node's name, unique in the cluster.")
    private @Nullable String name;

    @Option(names = "--cluster", paramLabel = "NAME", description = "The cluster's name.")
    private @Nullable String cluster;

    @Option(
            names = "--listen",
            paramLabel = "ENDPOINT",
            description = "Where to listen: tcp://127.0.0.1:7101 (port 0 takes any free one) or unix:/path.")
    private @Nullable String listen;

    @Option(
            names = "--peer",
            paramLabel = "ENDPOINT",
            description = "A node of the cluster; repeat for more. The list may be the same on all nodes.")
    private List<String> peers = List.of();

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "A label to place calls by; repeat for more.")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "A folder of 'hypha ca issue' or 'hypha cert join', instead of the files below.")
    private @Nullable Path directory;

    @Mixin
    private SecurityFlags security = new SecurityFlags();

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description = "The policy in YAML: who may do what on the node. 'hypha policy starter' prints a first one.")
    private @Nullable Path policy;

    @Option(
            names = "--resource",
            paramLabel = "NAME=AMOUNT",
            description = "A resource that calls can reserve while they run, such as gpu=2; repeat for more.")
    private Map<String, String> resources = new LinkedHashMap<>();

    @Option(
            names = "--setting",
            paramLabel = "NAME=VALUE",
            description = "A setting for the NodeSetups on the class path; repeat for more.")
    private Map<String, String> setupSettings = new LinkedHashMap<>();

    @Option(
            names = "--coordination",
            paramLabel = "KEY=VALUE",
            description = "A setting of the section coordination, such as algorithm=raft; repeat for more.")
    private Map<String, String> coordination = new LinkedHashMap<>();

    @Option(
            names = "--insecure",
            description = "Allow plaintext beyond loopback: anyone who reaches the port can run any function.")
    private boolean insecure;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // picocli shows the help by itself
    private boolean help;

    /// Creates the command.
    ///
    /// @param environment variables by name
    public NodeCommand(Map<String, String> environment) {
        this(environment, UnaryOperator.identity());
    }

    /// Creates a command for nodes that need settings that no configuration has, such as a transport, bound
    /// objects or rules.
    ///
    /// @param environment variables by name
    /// @param changes changes the node's builder after the configuration was applied, before the node starts
    public NodeCommand(Map<String, String> environment, UnaryOperator<ClusterRuntimeBuilder> changes) {
        this(environment, changes, _ -> {});
    }

    /// Creates a command that can set the format of the log.
    ///
    /// @param environment variables by name
    /// @param changes changes the node's builder after the configuration was applied, before the node starts
    /// @param logging receives the configured log format before the node starts; a [CommandLog] also formats the
    ///     command's own output
    public NodeCommand(
            Map<String, String> environment,
            UnaryOperator<ClusterRuntimeBuilder> changes,
            Consumer<LogFormat> logging) {
        this.environment = Map.copyOf(environment);
        this.changes = changes;
        this.logging = logging;
    }

    @Override
    public Integer call() throws InterruptedException {
        ClusterConfig configured = configuration();
        logging.accept(configured.logFormat());
        UnknownVariables.warn(environment, configured);
        ClusterRuntime runtime;
        try {
            runtime = changes.apply(ClusterRuntime.builder()
                            .config(configured)
                            .observation(observed(configured))
                            .setupsOnClassPath()
                            .closeOnShutdown(false)) // this command drains the node itself, to set the exit code
                    .start();
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        } catch (TransportException | SecurityRefusal | CheckpointException | IllegalStateException e) {
            warn("the node could not start: " + e.getMessage());
            return NOT_STARTED;
        }
        drainAtEnd(runtime, configured.options().drainTimeout());
        ErrorGuard.whenFatal(this::giveUp);
        new FullHeapExit("the node", "raise -Xmx, or declare the memory that calls need", BROKEN)
                .alsoWhenSlow()
                .start();
        noteUnsetSections(configured);
        warnIfOpenToOtherUsers(runtime, configured);
        sayReady(runtime);
        DrainReport report = leftByItself(runtime); // a signal runs the shutdown hook instead
        if (!signalled) {
            say("node " + runtime.self().id() + " was drained and has left: " + report.summary());
        }
        if (runtime.exitsAsStuck()) {
            return BROKEN;
        }
        return report.clean() ? DRAINED : CALLS_LOST;
    }

    /// Adds the default address for metrics, on loopback, if none is configured and the artifact that serves them
    /// is on the class path.
    private static Map<String, String> observed(ClusterConfig configured) {
        Map<String, String> settings =
                new LinkedHashMap<>(configured.observation().forListeners());
        String key = ConfigKey.METRICS_LISTEN.text();
        if (!settings.containsKey(key) && Observation.knows(key)) {
            settings.put(key, METRICS_LISTEN);
        }
        return settings;
    }

    private ClusterConfig configuration() {
        Settings settings = new Settings();
        if (config != null) {
            ClusterConfig.readFile(config, settings);
        }
        ClusterConfig.readEnvironment(environment, settings, ConfigKeys.all());
        readFlags(settings);
        ClusterConfig read;
        try {
            read = ConfigReader.read(settings);
        } catch (ConfigException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
        if (read.mode() == ClusterConfig.Mode.LOCAL) {
            throw wrong("HYP-CONF-004 the configuration sets mode local, but this command runs a node of a cluster;"
                    + " set mode cluster");
        }
        if (read.identity().client()) {
            throw wrong("HYP-CONF-004 the configuration sets client, but a client runs no calls; remove client");
        }
        return read;
    }

    private void readFlags(Settings settings) {
        if (name != null) {
            settings.put(ConfigKey.NODE.text(), List.of(Typed.clean(name)), "--name");
        }
        if (cluster != null) {
            settings.put(ConfigKey.CLUSTER.text(), List.of(Typed.clean(cluster)), "--cluster");
        }
        if (listen != null) {
            settings.put(ConfigKey.LISTEN.text(), List.of(Typed.clean(listen)), "--listen");
        }
        if (!peers.isEmpty()) {
            settings.put(ConfigKey.PEERS.text(), Typed.clean(peers), "--peer");
        }
        labels.forEach((key, value) ->
                settings.put(ConfigKey.LABELS.text() + "." + key, List.of(Typed.clean(value)), "--label"));
        security.addTo(settings);
        if (directory != null) {
            settings.put(ConfigKey.SECURITY_DIRECTORY.text(), List.of(directory.toString()), "--directory");
        }
        if (policy != null) {
            settings.put(ConfigKey.SECURITY_POLICY.text(), List.of(policy.toString()), "--policy");
        }
        resources.forEach((key, value) ->
                settings.put(ConfigKey.RESOURCES.text() + "." + key, List.of(Typed.clean(value)), "--resource"));
        setupSettings.forEach((key, value) ->
                settings.put(ConfigKey.SETTINGS.text() + "." + key, List.of(Typed.clean(value)), "--setting"));
        coordination.forEach((key, value) ->
                settings.put(CoordinationReader.PREFIX + key, List.of(Typed.clean(value)), "--coordination " + key));
        if (insecure) {
            settings.put(ConfigKey.INSECURE.text(), List.of("true"), "--insecure");
        }
    }

    private static void noteUnsetSections(ClusterConfig configured) {
        Set<String> keys = configured.observation().forServices().keySet();
        for (Library library : ConfigKeys.libraries()) {
            if (keys.stream().noneMatch(key -> key.startsWith(library.section() + "."))) {
                library.noteIfUnset().ifPresent(NodeLog.of(NodeCommand.class)::info);
            }
        }
    }

    /// An insecure node has a warning of its own, which says more.
    private static void warnIfOpenToOtherUsers(ClusterRuntime runtime, ClusterConfig configured) {
        if (runtime.security() instanceof PlaintextSecurity plaintext
                && plaintext.socketCheck().isEmpty()
                && !configured.network().insecure()
                && runtime.endpoint().orElse(null) instanceof Endpoint.Tcp endpoint) {
            NodeLog.of(NodeCommand.class)
                    .warn(
                            "HYP-SEC-040 every user of this machine can run code through node {} at {}; if you share"
                                    + " the machine, listen on a Unix socket or use certificates",
                            runtime.self().id(),
                            endpoint);
        }
    }

    private void sayReady(ClusterRuntime runtime) {
        int functions = runtime.functions().size();
        if (functions == 0) {
            warn(NO_FUNCTIONS);
        }
        String endpoint = runtime.endpoint().map(Endpoint::toString).orElse("nowhere");
        say("node " + runtime.self().id() + " of cluster " + runtime.cluster() + " listens at " + endpoint + " with "
                + functions + (functions == 1 ? " function" : " functions"));
    }

    /// Drains the node in a shutdown hook. The JVM would exit with the signal's code, so the hook halts it with the
    /// command's own code.
    private void drainAtEnd(ClusterRuntime runtime, Duration timeout) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> drain(runtime, timeout), "hypha-drain"));
    }

    /// Ends the process, so that it is restarted: a node that lives and does nothing would be noticed by nobody.
    private void giveUp(String work, Throwable last) {
        try {
            NodeLog.write(() -> warn("HYP-RUN-009 the node ends, as " + work + " keeps failing with " + last
                    + "; if memory is short, raise -Xmx or lower concurrency"));
        } finally {
            Runtime.getRuntime().halt(BROKEN);
        }
    }

    /// Waits until the node is drained by an operator or another node.
    private static DrainReport leftByItself(ClusterRuntime runtime) throws InterruptedException {
        try {
            return runtime.left().toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("leaving failed", e.getCause());
        }
    }

    private void drain(ClusterRuntime runtime, Duration timeout) {
        if (runtime.left().toCompletableFuture().isDone()) {
            return;
        }
        signalled = true;
        NodeLog.write(() -> say("node " + runtime.self().id() + " drains for up to " + Durations.text(timeout)));
        DrainReport report = runtime.drain(timeout);
        NodeLog.write(() -> say("node " + runtime.self().id()
                + (report.clean() ? " has left: " : " has left and cut off calls that still ran: ")
                + report.summary()));
        Runtime.getRuntime().halt(report.clean() ? DRAINED : CALLS_LOST);
    }

    private CommandSpec spec() {
        if (spec == null) {
            throw new IllegalStateException("run by picocli only");
        }
        return spec;
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec().commandLine(), message);
    }

    private void say(String text) {
        spec().commandLine().getOut().println(line(text, false));
    }

    private void warn(String text) {
        spec().commandLine().getErr().println(line(text, true));
    }

    private String line(String text, boolean trouble) {
        return logging instanceof CommandLog log ? log.line(text, trouble) : text;
    }
}
