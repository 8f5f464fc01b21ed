package dev.hypha.cli.internal.run.hosts;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.keeper.KeeperMain;
import dev.hypha.cli.internal.run.keeper.RelayMain;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.run.workers.Host;
import dev.hypha.cli.internal.run.workers.MachineEnd;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A worker on another machine. One shell brings the files that the host lacks, and then becomes the worker's keeper.
/// Further shells can take its place if its connection breaks.
final class ShellHost implements Host {
    private final Machine machine;
    private final HostSetup setup;

    /// Used by one thread after the other.
    private Optional<Future<RemoteShell>> firstLogin = Optional.empty();

    ShellHost(Machine machine, HostSetup setup) {
        this.machine = machine;
        this.setup = setup;
    }

    /// If the program does not compile, the shell ends with its input.
    @Override
    public void connect() {
        firstLogin = Optional.of(Tool.background(machine::logIn));
    }

    @Override
    public String name() {
        return machine.name();
    }

    @Override
    public Host.Started start(RunDescription run, Duration grace) throws IOException, InterruptedException {
        Shipment.Jars jars = setup.shipment().jarsOf(run.program()); // while the first login is under way
        RemoteShell shell = logIn();
        try {
            if (run.workers().preparation().isPresent()) {
                var _ = shell.call("prepare", run.workers().preparation().get());
            }
            String folder = shell.call("open_cache");
            Machine.Site site = machine.describe(shell);
            site.size()
                    .text()
                    .filter(_ -> site.drain().isPresent())
                    .ifPresent(size -> setup.messages().sayOnce("workers get " + size + " each"));
            boolean isFirstUse = !Collections.disjoint(sendMissing(shell, jars.all()), jars.ofHypha());
            String java = setup.shipment().findOrSendJava(machine, shell);
            HostJvm jvm = HostJvm.of(shell, site, run.workerArguments());
            if (isFirstUse) {
                jvm.adviceOnHeap().ifPresent(text -> setup.messages().sayOnce(name(), text));
            }
            String classCache = shell.call(
                    "share_classes",
                    Stream.concat(
                                    Stream.of(jvm.linking()),
                                    jars.ofHypha().stream().map(ShippedFile::name))
                            .toList());
            String hyphaJars = classPath(folder, jars.ofHypha());
            List<String> worker = WorkerMain.javaArguments(
                    WorkerMain.withClassCache(jvm.options(), classCache),
                    hyphaJars,
                    ":",
                    classPath(folder, jars.ofProgram()));
            prepareWorker(shell, run.workers().variables());
            boolean outlivesCarrier = machine.takesMoreLogins() && !grace.isZero();
            List<String> keeper = KeeperMain.javaArguments(hyphaJars, grace, outlivesCarrier, worker);
            shell.startHelper(java, withArchive(classCache, keeper));
            WayBack wayBack = address -> startRelay(java, RelayMain.javaArguments(hyphaJars, address));
            return new Host.Kept(
                    shell.carrier(),
                    new Addresses(new Endpoint.Tcp(site.listen(), setup.port()), site.inner(), site.outer()),
                    shell.roundTrip(),
                    outlivesCarrier ? Optional.of(wayBack) : Optional.empty());
        } catch (IOException | InterruptedException | RuntimeException e) {
            shell.carrier().kill();
            throw e;
        }
    }

    @Override
    public Optional<MachineEnd> whyEnded(List<String> carrierErrors) throws InterruptedException {
        return machine.whyEnded(carrierErrors);
    }

    @Override
    public void release() throws InterruptedException {
        machine.release();
    }

    private RemoteShell logIn() throws IOException, InterruptedException {
        if (firstLogin.isEmpty()) {
            return machine.logIn();
        }
        Future<RemoteShell> begun = firstLogin.get();
        firstLogin = Optional.empty();
        try {
            return begun.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof LaunchException failure) {
                throw failure;
            }
            throw new IOException(String.valueOf(e.getCause()), e.getCause());
        } finally {
            begun.cancel(true);
        }
    }

    /// The worker's archive of classes saves the keeper almost half of its start. Only the worker may list classes.
    private static List<String> withArchive(String classCache, List<String> arguments) {
        List<String> options = classCache.startsWith("-XX:SharedArchiveFile=")
                ? WorkerMain.withClassCache(List.of("--enable-native-access=ALL-UNNAMED"), classCache)
                : List.of();
        return Stream.concat(options.stream(), arguments.stream()).toList();
    }

    private Optional<Carrier> startRelay(String java, List<String> arguments) throws IOException, InterruptedException {
        Optional<RemoteShell> shell = machine.logInAgain();
        if (shell.isPresent()) {
            try {
                var _ = shell.get().call("open_cache");
                shell.get().startHelper(java, arguments);
            } catch (InterruptedException | RuntimeException e) {
                shell.get().carrier().kill();
                throw e;
            }
        }
        return shell.map(RemoteShell::carrier);
    }

    private void prepareWorker(RemoteShell shell, Map<String, String> variables) throws InterruptedException {
        if (setup.workdir().isPresent()) {
            var _ = shell.call("enter", setup.workdir().get());
        }
        for (Map.Entry<String, String> each : variables.entrySet()) {
            var _ = shell.call("set_variable", each.getKey(), each.getValue());
        }
    }

    private static String classPath(String folder, List<ShippedFile> jars) {
        return jars.stream().map(jar -> folder + "/" + jar.name()).collect(Collectors.joining(":"));
    }

    private List<ShippedFile> sendMissing(RemoteShell shell, List<ShippedFile> files) throws InterruptedException {
        return setup.shipment().sendMissing(name(), shell, files);
    }
}
