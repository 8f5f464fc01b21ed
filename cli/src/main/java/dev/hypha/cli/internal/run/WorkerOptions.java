package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.ssh.Shipment;
import dev.hypha.cli.internal.run.ssh.SshHost;
import dev.hypha.cli.internal.run.ssh.SshTarget;
import dev.hypha.cli.internal.run.workers.Host;
import dev.hypha.cli.internal.run.workers.LocalHost;
import dev.hypha.cli.internal.run.workers.StartedWorkers;
import dev.hypha.cli.internal.run.workers.Workers;
import dev.hypha.spi.internal.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Stack;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options for the workers that a run starts itself.
final class WorkerOptions {
    private static final int LOCAL_WORKERS = 2;
    private static final int LOCAL_WORKERS_MAX = 64;
    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--workers",
            paramLabel = "N",
            description = "How many share this machine (default: " + LOCAL_WORKERS + ").")
    private @Nullable Integer count;

    @Option(
            names = "--ssh",
            paramLabel = "HOSTS",
            description = "Start one on each of these hosts instead, as in big-1,ann@big-2:2222.")
    private List<String> hosts = List.of();

    @Option(names = "--ssh-config", paramLabel = "FILE", description = "Use this file instead of ~/.ssh/config.")
    private @Nullable Path sshConfig;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The TCP port of the worker on each host, for a firewall (default: any free one).")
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

    @Option(names = "--host-defaults", description = "Let hosts keep their own time zone and locale.")
    private boolean hostDefaults;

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
        return new RunDescription.ForWorkers(javaOptions, values, ofSetups, hostDefaults);
    }

    /// @throws IllegalArgumentException if the options do not fit together
    Workers workers(Map<String, String> environment, RunCache cache, Messages messages) {
        Duration grace = Optional.ofNullable(settings.get(Workers.GRACE_KEY))
                .or(() -> Optional.ofNullable(environment.get("HYPHA_RECONNECT_GRACE"))
                        .filter(text -> !text.isBlank()))
                .map(WorkerOptions::grace)
                .orElse(Workers.DEFAULT_GRACE);
        return new StartedWorkers(hosts.isEmpty() ? localHosts() : sshHosts(cache, messages), grace, messages);
    }

    private static Duration grace(String text) {
        try {
            return text.equals("0") ? Duration.ZERO : Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    Workers.GRACE_KEY + ": " + e.getMessage() + "; write 30s, 10m, or 0s for none", e);
        }
    }

    private List<Host> localHosts() {
        int workers = Objects.requireNonNullElse(count, LOCAL_WORKERS);
        require(
                sshConfig == null && port == 0 && workdir == null && !hostDefaults,
                "--ssh-config, --port, --workdir and --host-defaults need --ssh with the hosts");
        require(
                workers >= 1 && workers <= LOCAL_WORKERS_MAX,
                "--workers must be 1 to " + LOCAL_WORKERS_MAX + ", was " + workers);
        return IntStream.rangeClosed(1, workers)
                .<Host>mapToObj(number -> new LocalHost("worker-" + number, workers))
                .toList();
    }

    private List<Host> sshHosts(RunCache cache, Messages messages) {
        require(count == null, "--workers is for this machine; with --ssh, name a host twice for two workers on it");
        require(port >= 0 && port <= PORT_MAX, "--port must be 0 to " + PORT_MAX + ", was " + port);
        Shipment shipment = new Shipment(cache);
        return SshTarget.parse(String.join(",", hosts), Optional.ofNullable(sshConfig)).stream()
                .<Host>map(target -> new SshHost(target, port, Optional.ofNullable(workdir), shipment, messages))
                .toList();
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /// Picocli would take the end of `-J-Dtax=7` for the option `-D`.
    static final class AnyWord implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec command) {
            if (words.isEmpty()) {
                throw new ParameterException(command.commandLine(), "-J needs an option of Java, as in -J-Xmx8g");
            }
            List<String> all = new ArrayList<>(option.<List<String>>getValue());
            all.add(words.pop());
            option.setValue(all);
        }
    }
}
