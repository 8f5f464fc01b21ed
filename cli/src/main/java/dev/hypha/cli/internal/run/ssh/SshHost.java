package dev.hypha.cli.internal.run.ssh;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.keeper.KeeperMain;
import dev.hypha.cli.internal.run.keeper.RelayMain;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.run.workers.Host;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A worker on another machine. One SSH connection brings the files that the host lacks, and then becomes the worker's
/// input and output. With a grace, a keeper stands between them, and further connections can take its place.
public final class SshHost implements Host {
    private final SshTarget target;
    private final int port;
    private final Optional<String> workdir;
    private final Shipment shipment;
    private final Messages messages;

    /// Used by one thread after the other.
    private Optional<RemoteShell> connected = Optional.empty();

    /// Describes a host, and does not connect yet.
    ///
    /// @param port the worker's; 0 for any free one
    /// @param workdir the worker's folder; empty for that of the login
    public SshHost(SshTarget target, int port, Optional<String> workdir, Shipment shipment, Messages messages) {
        this.target = target;
        this.port = port;
        this.workdir = workdir;
        this.shipment = shipment;
        this.messages = messages;
    }

    /// If the program does not compile, the shell ends with its input.
    @Override
    public void connect() {
        try {
            connected = Optional.of(new RemoteShell(target));
        } catch (LaunchException e) {
            // The start tries again, and reports it.
        }
    }

    @Override
    public String name() {
        return target.name();
    }

    @Override
    public Host.Started start(RunDescription run, Duration grace) throws IOException, InterruptedException {
        RemoteShell shell = connected.orElseGet(() -> new RemoteShell(target));
        connected = Optional.empty();
        try {
            Shipment.Jars jars = shipment.jarsOf(run.program()); // while ssh connects
            shell.logIn();
            String folder = shell.call("open_cache");
            String own = shell.call("own_address");
            String address = target.address(own);
            List<String> javaOptions = run.workerArguments();
            if (!Collections.disjoint(sendMissing(shell, jars.all()), jars.ofHypha())) {
                explainHeap(shell, javaOptions);
            }
            String java = findOrSendJava(shell);
            String classCache = shell.call(
                    "share_classes",
                    Stream.concat(
                                    Stream.of(linking(javaOptions)),
                                    jars.ofHypha().stream().map(ShippedFile::name))
                            .toList());
            String hyphaJars = classPath(folder, jars.ofHypha());
            List<String> worker = WorkerMain.javaArguments(
                    WorkerMain.withClassCache(options(shell, javaOptions), classCache),
                    hyphaJars,
                    ":",
                    classPath(folder, jars.ofProgram()));
            prepareWorker(shell, run.workers().variables());
            Endpoint.Tcp listen = new Endpoint.Tcp(own, port);
            if (grace.isZero()) {
                var _ = shell.call("start_java", worker);
                return new Host.Started(shell.carrier(), listen, address, Optional.empty());
            }
            startHelper(shell, java, withArchive(classCache, KeeperMain.javaArguments(hyphaJars, grace, worker)));
            return new Host.Started(
                    shell.carrier(),
                    listen,
                    address,
                    Optional.of(keeper -> startRelay(java, RelayMain.javaArguments(hyphaJars, keeper))));
        } catch (IOException | InterruptedException | RuntimeException e) {
            shell.carrier().kill();
            throw e;
        }
    }

    /// The worker's archive of classes saves the keeper almost half of its start. Only the worker may list classes.
    private static List<String> withArchive(String classCache, List<String> arguments) {
        List<String> options = classCache.startsWith("-XX:SharedArchiveFile=")
                ? WorkerMain.withClassCache(List.of("--enable-native-access=ALL-UNNAMED"), classCache)
                : List.of();
        return Stream.concat(options.stream(), arguments.stream()).toList();
    }

    private Carrier startRelay(String java, List<String> arguments) throws IOException, InterruptedException {
        RemoteShell shell = new RemoteShell(target);
        try {
            shell.logIn();
            var _ = shell.call("open_cache");
            startHelper(shell, java, arguments);
            return shell.carrier();
        } catch (IOException | InterruptedException | RuntimeException e) {
            shell.carrier().kill();
            throw e;
        }
    }

    private static void startHelper(RemoteShell shell, String java, List<String> arguments)
            throws InterruptedException {
        var _ = shell.call(
                "start_helper",
                Stream.concat(Stream.of(java), arguments.stream()).toList());
    }

    /// Classes that are linked in advance load sooner, but a JVM with other modules or an agent ignores their archive.
    private static String linking(List<String> javaOptions) {
        return javaOptions.stream().anyMatch(each -> each.matches("(--|-javaagent|-agent).*"))
                ? "-XX:-AOTClassLinking"
                : "-XX:+AOTClassLinking";
    }

    private void prepareWorker(RemoteShell shell, Map<String, String> variables) throws InterruptedException {
        if (workdir.isPresent()) {
            var _ = shell.call("enter", workdir.get());
        }
        for (Map.Entry<String, String> each : variables.entrySet()) {
            var _ = shell.call("set_variable", each.getKey(), each.getValue());
        }
    }

    /// Called at the first use of a host. A larger default would take the memory of child JVMs and native programs.
    private void explainHeap(RemoteShell shell, List<String> javaOptions) throws InterruptedException {
        if (javaOptions.stream().noneMatch(each -> each.matches("-Xmx.*|-XX:Max(RAM|HeapSize).*"))) {
            String kibibytes = shell.call("memory_for_default_heap");
            if (kibibytes.matches("\\d{1,15}")) {
                double gigabytes = Long.parseLong(kibibytes) / (double) (1 << 20);
                messages.say(
                        name(),
                        String.format(
                                Locale.ROOT,
                                "its worker's heap may take a quarter of %.1f GB; for more, add -J-XX:MaxRAMPercentage=70",
                                gigabytes));
            }
        }
    }

    private static List<String> options(RemoteShell shell, List<String> ofRun) throws InterruptedException {
        List<String> javaOptions = Stream.concat(Stream.of("-D" + WorkerMain.ON_HOST + "=true"), ofRun.stream())
                .toList();
        String processors = shell.call("processors");
        return processors.matches("\\d+")
                ? WorkerMain.forProcessors(Integer.parseInt(processors), javaOptions)
                : javaOptions;
    }

    private static String classPath(String folder, List<ShippedFile> jars) {
        return jars.stream().map(jar -> folder + "/" + jar.name()).collect(Collectors.joining(":"));
    }

    /// Returns those that it has sent. A file with the wrong size was cut off by a crash of the host.
    private List<ShippedFile> sendMissing(RemoteShell shell, List<ShippedFile> files)
            throws IOException, InterruptedException {
        String present =
                " " + shell.call("sizes", files.stream().map(ShippedFile::name).toList()) + " ";
        List<ShippedFile> missing = files.stream()
                .filter(file -> !present.contains(" " + file.bytes() + " " + file.name() + " "))
                .toList();
        if (missing.isEmpty()) {
            return missing;
        }
        messages.say(name(), "sending " + ShippedFile.describe(missing));
        for (ShippedFile each : missing) {
            shell.upload(each);
        }
        var _ = shell.call("end_receiving");
        return missing;
    }

    /// Returns its home on the host.
    private String findOrSendJava(RemoteShell shell) throws IOException, InterruptedException {
        String version = Integer.toString(Runtime.version().feature());
        String found = shell.call("find_java", version, LinkedJava.name());
        if (!found.isEmpty()) {
            return found;
        }
        String system = shell.call("system");
        if (!LinkedJava.runsOn(system)) {
            throw LaunchException.ofWorker("it has no Java " + version + ", and this machine's does not run on "
                    + system + "; install one there");
        }
        messages.say(name(), "has no Java " + version + ", and gets a copy of this machine's");
        ShippedFile java = shipment.java();
        var _ = sendMissing(shell, List.of(java));
        return shell.call("unpack_java", java.name(), LinkedJava.name());
    }
}
