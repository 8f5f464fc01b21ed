package dev.hypha.cli.internal.run;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.cli.internal.run.check.UnsentState;
import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.detached.ConsoleAccess;
import dev.hypha.cli.internal.run.detached.DetachedRun;
import dev.hypha.cli.internal.run.detached.RunPlace;
import dev.hypha.cli.internal.run.program.MainMethod;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.CallReport;
import dev.hypha.cli.internal.run.report.DryRun;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.report.Summary;
import dev.hypha.cli.internal.run.worker.RunLog;
import dev.hypha.cli.internal.run.workers.DryWorkers;
import dev.hypha.cli.internal.run.workers.Workers;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.internal.bridge.BatchBoard;
import dev.hypha.core.internal.bridge.FullHeapExit;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.JvmDefaults;
import dev.hypha.spi.internal.Launcher;
import java.io.IOException;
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
    private final ConsoleOptions console;
    private final RunPlace place;
    private final Optional<BatchBoard> batches;
    private final Map<String, Set<Long>> programHashes = new ConcurrentHashMap<>();
    private final List<RuntimeListener> listeners = new ArrayList<>(List.of(summary));
    private final Set<NodeId> clients = ConcurrentHashMap.newKeySet();
    private final RecentClients shownClients = new RecentClients();
    private final String defaultsAtStart = JvmDefaults.text();
    private volatile boolean wasOpened;
    private volatile boolean hasReturned;

    /// Where a run says what happens.
    record Outputs(Messages messages, Optional<CallReport> report, ConsoleOptions console, RunPlace place) {}

    Run(RunDescription description, Workers workers, Outputs outputs, RunCache cache) {
        this.description = description;
        this.program = description.program();
        messages = outputs.messages;
        report = outputs.report;
        report.ifPresent(listeners::add);
        console = outputs.console;
        place = outputs.place;
        batches = console.isWanted() ? Optional.of(new BatchBoard()) : Optional.empty();
        batches.ifPresent(listeners::add);
        dryRun = workers instanceof DryWorkers ? Optional.of(new DryRun()) : Optional.empty();
        dryRun.ifPresent(listeners::add);
        listeners.add(new UnsentState(program.jars(), cache, name -> !sendsVariable(name), messages));
        this.workers = workers;
    }

    /// Returns the program's exit code, unless the program exits by itself.
    int execute(List<String> arguments, Optional<DetachedRun> detached) throws IOException, InterruptedException {
        MainMethod main = MainMethod.of(program);
        Thread command = Thread.currentThread();
        new ProgramJvm(messages).afterShutdownHooks(() -> {
            end(command.equals(Thread.currentThread()) || MainMethod.runsOnThisThread());
            detached.ifPresent(DetachedRun::noteProgress);
        });
        if (console.isWanted()) {
            RunConsole.checkPort(console);
        }
        workers.launch(description);
        program.install();
        RunLog.adopt(program.jars());
        workers.start(description, listeners);
        if (console.isWanted()) {
            serveConsole(detached);
        }
        Launcher.install(this);
        FullHeapExit fullHeap = new FullHeapExit("the program", FULL_HEAP_REMEDY, FULL_HEAP);
        fullHeap.start();
        summary.begin();
        detached.ifPresent(it -> it.showProgress(summary::headline));
        dryRun.ifPresent(it -> it.watch(() -> System.exit(0)));
        try {
            hasReturned = main.run(arguments);
        } catch (OutOfMemoryError e) { // of this thread, so the program's objects outlast its main method
            fullHeap.exit();
        }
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
            ClusterRuntime client = ScopedValue.where(OPENING, true).call(this::connect);
            clients.add(client.self().id());
            if (console.isWanted()) {
                shownClients.add(client);
            }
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

    /// The output of a detached run is a log, so the token goes to a file that only its owner can read.
    private void serveConsole(Optional<DetachedRun> detached) throws IOException {
        ConsoleAccess access = RunConsole.start(connect(), shownClients, console);
        if (detached.isPresent()) {
            detached.get().noteConsole(access);
            messages.say(place.consoleHint(detached.get().name()));
        } else {
            messages.say(access.sentence());
        }
    }

    private ClusterRuntime connect() {
        ClusterRuntime client = workers.connect(program, listeners);
        batches.ifPresent(NodeBridge.of(client)::showBatches);
        return client;
    }

    private static void showLastFigures(BatchBoard board) {
        try {
            board.endProgram();
        } catch (InterruptedException e) {
            // Only the wait is cut short. The workers must still be ended, so the flag stays clear.
        }
    }

    /// Ending the workers fails their calls. A program that is still running, as after Ctrl-C, would take these for the
    /// failures of its inputs, and might go on to write a partial result.
    private void end(boolean isProgramOver) {
        Optional<String> beforeEnd = summary.text();
        boolean isComplete = isProgramOver && hasReturned;
        batches.filter(_ -> isProgramOver).ifPresent(Run::showLastFigures);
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
