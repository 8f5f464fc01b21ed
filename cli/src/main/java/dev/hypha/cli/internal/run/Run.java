package dev.hypha.cli.internal.run;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.cli.internal.run.check.UnsentState;
import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.detached.DetachedRun;
import dev.hypha.cli.internal.run.program.MainMethod;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.CallReport;
import dev.hypha.cli.internal.run.report.DryRun;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.report.Summary;
import dev.hypha.cli.internal.run.worker.RunLog;
import dev.hypha.cli.internal.run.worker.RunPolicy;
import dev.hypha.cli.internal.run.workers.DryWorkers;
import dev.hypha.cli.internal.run.workers.Workers;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.Tokens;
import dev.hypha.core.internal.bridge.FullHeapExit;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.JvmDefaults;
import dev.hypha.spi.internal.Launcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One run: starts the workers, runs the program, and cleans up when the JVM ends.
final class Run extends Launcher {
    /// The exit code if the program's heap stays full.
    private static final int FULL_HEAP = 4;

    private static final String FULL_HEAP_REMEDY =
            "spawn many calls in a scope, which holds only some at a time, or set JDK_JAVA_OPTIONS=-Xmx...";

    /// Bound while a client of the run starts.
    private static final ScopedValue<Boolean> OPENING = ScopedValue.newInstance();

    private final RunDescription description;
    private final Program program;
    private final Workers workers;
    private final Messages messages;
    private final Summary summary = new Summary();
    private final Optional<CallReport> report;
    private final Optional<DryRun> dryRun;
    private final Map<String, Set<Long>> programHashes = new ConcurrentHashMap<>();
    private final List<RuntimeListener> listeners = new ArrayList<>(List.of(summary));
    private final Set<NodeId> clients = ConcurrentHashMap.newKeySet();
    private final String defaultsAtStart = JvmDefaults.text();
    private volatile boolean wasOpened;
    private volatile boolean hasReturned;

    Run(RunDescription description, Workers workers, Optional<CallReport> report, RunCache cache, Messages messages) {
        this.description = description;
        this.program = description.program();
        this.report = report;
        report.ifPresent(listeners::add);
        dryRun = workers instanceof DryWorkers ? Optional.of(new DryRun()) : Optional.empty();
        dryRun.ifPresent(listeners::add);
        listeners.add(new UnsentState(program.jars(), cache, name -> !sendsVariable(name), messages));
        this.workers = workers;
        this.messages = messages;
    }

    /// Returns the program's exit code, unless the program exits by itself.
    int execute(List<String> arguments, boolean withConsole, Optional<DetachedRun> detached)
            throws IOException, InterruptedException {
        MainMethod main = MainMethod.of(program);
        Thread command = Thread.currentThread();
        new ProgramJvm(messages).afterShutdownHooks(() -> {
            end(command.equals(Thread.currentThread()) || MainMethod.runsOnThisThread());
            detached.ifPresent(DetachedRun::noteProgress);
        });
        workers.launch(description);
        program.install();
        RunLog.adopt(program.jars());
        workers.start(description, listeners);
        if (withConsole) {
            serveConsole();
        }
        Launcher.install(this);
        new FullHeapExit("the program", FULL_HEAP_REMEDY, FULL_HEAP).start();
        summary.begin();
        detached.ifPresent(it -> it.showProgress(summary::headline));
        dryRun.ifPresent(it -> it.watch(() -> System.exit(0)));
        hasReturned = main.run(arguments);
        return hasReturned ? 0 : 1;
    }

    /// A runtime finds its functions by the context class loader, which a thread of a pool may not have.
    @Override
    public ClusterRuntime open() {
        wasOpened = true;
        Thread thread = Thread.currentThread();
        @Nullable ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(program.classes());
        try {
            ClusterRuntime client = ScopedValue.where(OPENING, true).call(() -> workers.connect(program, listeners));
            clients.add(client.self().id());
            return client;
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void countRemembered(Call<?> call) {
        summary.countRemembered();
        report.ifPresent(it -> it.remembered(call));
        dryRun.ifPresent(it -> it.remembered(call));
    }

    @Override
    public Optional<Image> image() {
        Optional<Image> image = workers.image();
        image.filter(it -> it.digests().isEmpty())
                .ifPresent(it -> messages.sayOnce("no pod runs yet that could show whether the image " + it.name()
                        + " has changed, so only its name counts for remembered results"));
        return image;
    }

    @Override
    public Set<Long> hashesOfProgram(String name) {
        if (!programHashes.containsKey(name)) {
            workers.clientWithWorkers()
                    .flatMap(client -> askForHashes(client, name))
                    .ifPresentOrElse(
                            hashes -> programHashes.put(name, hashes),
                            () -> messages.sayOnce("no worker runs that could show whether " + DisplayText.line(name)
                                    + " has changed, so the results that it has made are used"));
        }
        return programHashes.getOrDefault(name, Set.of());
    }

    /// Empty if no worker answers.
    private static Optional<Set<Long>> askForHashes(ClusterRuntime client, String program) {
        try {
            return Optional.of(
                            client.operator().programHashes(program).answered().values())
                    .filter(answers -> !answers.isEmpty())
                    .map(answers -> answers.stream().flatMap(Optional::stream).collect(Collectors.toSet()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while asking the workers for " + program);
        }
    }

    @Override
    public Optional<Limit> limitThatEnded(NodeId worker, long startedNanos) {
        return workers.limitThatEnded(worker.name(), startedNanos);
    }

    @Override
    public List<NodeId> workersSince(long nanos) {
        return workers.startedSince(nanos).stream().map(NodeId::new).toList();
    }

    @Override
    public void checkNewNode() {
        if (dryRun.isPresent() && !OPENING.isBound()) {
            throw new IllegalStateException(
                    "HYP-LAUNCH-001 the program starts a runtime of its own, whose functions would"
                            + " really run; --dry-run needs DistributedRuntime.open() without arguments");
        }
    }

    @Override
    public Map<String, String> conditions() {
        Map<String, String> conditions = new HashMap<>(workers.conditions(description));
        if (!JvmDefaults.text().equals(defaultsAtStart)) {
            conditions.put("zone and locale of the workers", defaultsAtStart);
        }
        return conditions;
    }

    @Override
    public boolean hasOpened(NodeId node) {
        return clients.contains(node);
    }

    @Override
    public boolean sendsVariable(String name) {
        return workers.inheritVariables() || description.workers().variables().containsKey(name);
    }

    /// Its one user has the rights of the run, so the workers' policy alone decides.
    private void serveConsole() {
        ClusterRuntime client = workers.connect(program, listeners);
        String token = Tokens.random();
        Console console = Console.builder(client)
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .token(client.security().self().map(SpiffeId::name).orElse("operator"), token)
                .policy(RunPolicy::get)
                .start();
        messages.say("the console is at " + console.address() + "#token=" + token);
    }

    /// Ending the workers fails their calls. A program that is still running, as after Ctrl-C, would take these for the
    /// failures of its inputs, and might go on to write a partial result.
    private void end(boolean isProgramOver) {
        Optional<String> beforeEnd = summary.text();
        boolean isComplete = isProgramOver && hasReturned;
        if (isComplete) {
            workers.end(true);
        }
        report.ifPresent(CallReport::close);
        if (!isProgramOver) {
            workers.abandon();
        } else if (!isComplete) {
            workers.end(false);
        }
        dryRun.map(DryRun::text)
                .or(() -> isComplete ? summary.text() : beforeEnd)
                .ifPresent(messages::say);
        if (hasReturned && !wasOpened) {
            messages.say(
                    "the workers got no calls, because the program did not call DistributedRuntime.open() without arguments");
        }
    }
}
