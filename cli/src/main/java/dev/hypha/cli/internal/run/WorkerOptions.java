package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.hosts.HostSetup;
import dev.hypha.cli.internal.run.hosts.Shipment;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.worker.CommonOptions;
import dev.hypha.cli.internal.run.workers.DryWorkers;
import dev.hypha.cli.internal.run.workers.Host;
import dev.hypha.cli.internal.run.workers.HostGroup;
import dev.hypha.cli.internal.run.workers.LocalHost;
import dev.hypha.cli.internal.run.workers.StartedWorkers;
import dev.hypha.cli.internal.run.workers.WorkerPlan;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import dev.hypha.cli.internal.run.workers.WorkerTraits;
import dev.hypha.cli.internal.run.workers.Workers;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.ObjectPath;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for the workers that a run starts itself.
final class WorkerOptions {
    private static final int LOCAL_WORKERS = 2;
    private static final int LOCAL_WORKERS_MAX = 64;
    private static final int PORT_MAX = 65_535;

    /// For a worker and its keeper.
    private static final long MEMORY_MIN = 384L << 20;

    @Option(
            names = "--workers",
            paramLabel = "N",
            description = "How many share this machine (default: " + LOCAL_WORKERS + ").")
    private @Nullable Integer count;

    @Option(names = "--cpus", paramLabel = "N", description = "The processors of each.")
    private @Nullable Integer cpus;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = "The memory of each, as in 8GB; its heap may take a quarter.")
    private @Nullable String memory;

    @Option(
            names = "--resource",
            paramLabel = "NAME=AMOUNT",
            description = "What each has for calls, as in gpu=1, or one, as in big-1:gpu=4; repeat for more.")
    private Map<String, String> resources = new LinkedHashMap<>();

    @Option(
            names = "--label",
            paramLabel = "KEY=VALUE",
            description = "A label of each, or of one, as in big-1:disk=ssd; repeat for more.")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The TCP port of the worker on each host, if a firewall opens one (default: any free one).")
    private int port;

    @Option(
            names = {"-J", "--java-option"},
            paramLabel = "OPTION",
            parameterConsumer = AnyWord.class,
            description = "An option for their JVMs, as in -J-Xmx8g; repeat for more.")
    private List<String> javaOptions = List.of();

    @Option(
            names = "--setting",
            paramLabel = "NAME=VALUE",
            description = "A setting for the program's NodeSetups; repeat for more.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--env",
            paramLabel = "NAME",
            description = "Send a variable of this shell to the hosts; repeat for more.")
    private List<String> variables = List.of();

    @Option(
            names = "--workdir",
            paramLabel = "DIR",
            description = "The folder on each host in which functions run (default: the home).")
    private @Nullable String workdir;

    @Option(
            names = "--common",
            paramLabel = "PLACE",
            description = "A folder or an s3:// prefix that the hosts reach too, so files do not travel; repeatable.")
    private List<String> commonPlaces = List.of();

    @Option(names = "--host-defaults", description = "Let hosts keep their own time zone and locale.")
    private boolean hostDefaults;

    @Option(
            names = "--prepare",
            paramLabel = "COMMAND",
            description = "A command of the shell that sets variables on each host, as in 'module load ffmpeg'.")
    private @Nullable String preparation;

    @Option(
            names = "--idle-timeout",
            paramLabel = "TIME",
            description =
                    "Give a scheduler's workers back after so long without a call, as in 5m; they return when calls wait.")
    private @Nullable String idleTimeout;

    @Option(
            names = "--dry-run",
            description = "Start none; list what is remembered, would run, and would be asked for.")
    private boolean isDryRun;

    boolean hasCommonBucket() {
        return commonPlaces.stream().anyMatch(ObjectPath::is);
    }

    /// @throws IllegalArgumentException if a variable has no value
    RunDescription.ForWorkers describe(Map<String, String> environment) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String each : variables) {
            String name = each.split("=", 2)[0]; // what follows may be a password
            require(name.matches("[A-Za-z_]\\w*"), "--env needs a name of letters, digits and _, was '" + name + "'");
            require(
                    environment.containsKey(each),
                    "--env takes the name of a variable that is set here; write " + name + "=VALUE hypha run --env "
                            + name);
            values.put(name, environment.getOrDefault(name, ""));
        }
        Map<String, String> ofSetups = new LinkedHashMap<>(settings);
        ofSetups.remove(Workers.GRACE_KEY);
        return new RunDescription.ForWorkers(
                javaOptions, values, ofSetups, hostDefaults, Optional.ofNullable(preparation));
    }

    /// @param elsewhere the kinds of other machines that the user has given options for
    /// @throws IllegalArgumentException if the options do not fit together
    Workers workers(List<HostOptions> elsewhere, Map<String, String> environment, RunCache cache, Messages messages)
            throws InterruptedException {
        Optional<Duration> grace = Optional.ofNullable(settings.get(Workers.GRACE_KEY))
                .or(() -> Optional.ofNullable(environment.get("HYPHA_RECONNECT_GRACE"))
                        .filter(text -> !text.isBlank()))
                .map(WorkerOptions::grace);
        HostSetup setup = new HostSetup(
                port,
                Optional.ofNullable(workdir),
                size(),
                grace.orElse(Workers.DEFAULT_GRACE),
                new Shipment(cache, messages),
                messages);
        HostGroup group = elsewhere.isEmpty() ? localHosts() : otherHosts(elsewhere, setup);
        List<String> names = group.hosts().stream().map(Host::name).toList();
        require(idleTimeout == null || group.kind().isScheduled(), "--idle-timeout needs --kubernetes or --slurm");
        WorkerPlan plan = new WorkerPlan(
                group,
                WorkerTraits.of(labels, resources, names),
                grace,
                Optional.ofNullable(idleTimeout).map(WorkerOptions::idleTimeout),
                CommonOptions.of(commonPlaces));
        return isDryRun ? new DryWorkers(plan, messages) : new StartedWorkers(plan, messages);
    }

    private static Duration idleTimeout(String text) {
        try {
            return Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--idle-timeout: " + e.getMessage() + "; write 30s or 5m", e);
        }
    }

    private static Duration grace(String text) {
        try {
            return text.equals("0") ? Duration.ZERO : Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    Workers.GRACE_KEY + ": " + e.getMessage() + "; write 30s, 10m, or 0s for none", e);
        }
    }

    private WorkerSize size() {
        require(cpus == null || cpus >= 1, "--cpus must be at least 1, was " + cpus);
        return new WorkerSize(
                Optional.ofNullable(cpus), Optional.ofNullable(memory).map(WorkerOptions::memory));
    }

    private static long memory(String text) {
        long bytes;
        try {
            bytes = MemorySizes.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--memory " + e.getMessage(), e);
        }
        require(bytes >= MEMORY_MIN, "--memory must be at least " + MemorySizes.text(MEMORY_MIN) + ", was " + text);
        return bytes;
    }

    private HostGroup localHosts() {
        int workers = Objects.requireNonNullElse(count, LOCAL_WORKERS);
        require(
                port == 0 && workdir == null && !hostDefaults,
                "--port, --workdir and --host-defaults need --ssh with the hosts, --kubernetes or --slurm");
        require(
                preparation == null,
                "--prepare is for other machines; here, run its command before hypha run, and workers get its variables");
        require(
                workers >= 1 && workers <= LOCAL_WORKERS_MAX,
                "--workers must be 1 to " + LOCAL_WORKERS_MAX + ", was " + workers);
        return new HostGroup(
                HostGroup.Kind.THIS_MACHINE,
                IntStream.rangeClosed(1, workers)
                        .<Host>mapToObj(number -> new LocalHost("worker-" + number, workers, size()))
                        .toList());
    }

    private HostGroup otherHosts(List<HostOptions> elsewhere, HostSetup setup) throws InterruptedException {
        HostOptions chosen = elsewhere.getFirst();
        require(
                elsewhere.size() == 1,
                "a run has one kind of hosts; give the options of " + chosen.option() + " or of "
                        + elsewhere.getLast().option());
        require(
                count == null,
                "--workers is for this machine; with " + chosen.option()
                        + (chosen instanceof SshOptions
                                ? ", name a host twice for two workers on it"
                                : ", its own number counts"));
        require(port >= 0 && port <= PORT_MAX, "--port must be 0 to " + PORT_MAX + ", was " + port);
        return chosen.hosts(setup);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
