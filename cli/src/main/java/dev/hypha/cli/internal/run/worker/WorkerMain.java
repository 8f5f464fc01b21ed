package dev.hypha.cli.internal.run.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.ThrowableData;
import dev.hypha.cli.internal.classpath.ClassPathCheck;
import dev.hypha.cli.internal.classpath.ClassPathEntry;
import dev.hypha.cli.internal.classpath.CommonPoolThreads;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.core.TaskInfo;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.bridge.FullHeapExit;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.callee.TaskFolder;
import dev.hypha.processes.internal.node.ProcessService;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.transport.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A worker that lives as long as its standard input does. The lines there are:
///
/// 1. its [Assignment], which it answers with [#READY] and its port;
/// 2. the changes of the [WorkerList], or an empty line, at least once in each [#HEARTBEAT];
/// 3. [#LEAVE] if the run does not need it for now, or [#FINISH] if the program has returned.
///
/// It ends at the end of its input, and when that stays silent beyond the grace, as on a link that hangs. A worker of a
/// scheduler drains at SIGTERM.
public final class WorkerMain {
    public static final String READY = "hypha-run: ready at port ";

    /// What it prints before the name of a worker to which it cannot connect.
    public static final String CANNOT_REACH = "hypha-run: cannot reach ";

    public static final String FINISH = "finish";
    public static final String LEAVE = "leave";
    public static final Duration HEARTBEAT = Duration.ofSeconds(1);

    /// The property that is true on another machine than the program's.
    public static final String ON_HOST = "hypha.run.on-host";

    /// The property that is true where the working folder is not the program's.
    public static final String OWN_FOLDER = "hypha.run.own-folder";

    /// The property that is true where a scheduler sends its SIGTERM to each process of the worker.
    public static final String SIGNALS_ALL = "hypha.run.signals-all";

    /// The property that stands in for the key `slow-start`, as a worker has no configuration.
    private static final String SLOW_START = "hypha.slow-start";

    /// The exit code after silence.
    public static final int DESERTED = 75;

    /// The exit code when its heap stays full.
    public static final int FULL_HEAP = 76;

    /// How long detached calls may go on after [#FINISH].
    private static final Duration FINISH_MAX = Duration.ofSeconds(10);

    private static final Duration LEAVING_MAX = Duration.ofDays(7);

    /// How long setups and shutdown hooks may take at the end.
    private static final Duration CLOSING_MAX = Duration.ofSeconds(3);

    /// How often its output is passed on.
    public static final Duration OUTPUT_PERIOD = Duration.ofMillis(50);

    /// A process that the worker has left behind may keep its output open.
    public static final Duration LAST_OUTPUT_MAX = Duration.ofSeconds(1);

    /// Counted, not timed, so that a pause of this JVM does not look like silence.
    private static final int MISSED_HEARTBEATS_MAX = Integer.getInteger("hypha.run.missed-heartbeats", 20);

    private static final Duration FINISH_PAUSE = Duration.ofMillis(20);

    private final BufferedReader input = new BufferedReader(new InputStreamReader(WorkerInput.take(), UTF_8));
    /// The program may replace `System.out`.
    private final PrintStream output = System.out;
    private final AtomicInteger missedHeartbeats = new AtomicInteger();
    private final CompletableFuture<String> assignment = new CompletableFuture<>();
    private final Optional<ProcessHandle> keeper = ProcessHandle.current().parent();
    private final AtomicBoolean isLeaving = new AtomicBoolean();
    private final Optional<PodExit> pod = PodExit.ofThisWorker();
    private final WorkerList workers = new WorkerList();
    private final WrittenFiles files = new WrittenFiles(Path.of("").toAbsolutePath(), Instant.now());
    private volatile Optional<ClusterRuntime> node = Optional.empty();
    private volatile Optional<ProcessService> processes = Optional.empty();
    private volatile Duration grace = Duration.ZERO;
    private volatile Runnable atSignal = () -> {};
    private volatile boolean isEnding;
    private volatile boolean killsChildren;

    private WorkerMain() {}

    /// After how many a worker ends. Those beyond the grace leave time to notice a break, and to log in again.
    public static long missedHeartbeatsMax(Duration grace) {
        return MISSED_HEARTBEATS_MAX + grace.toSeconds() / HEARTBEAT.toSeconds();
    }

    /// How long a worker may take after the end of its input.
    public static Duration endingMax(boolean hasReturned) {
        return CLOSING_MAX.plusSeconds(1).plus(hasReturned ? FINISH_MAX : Duration.ZERO);
    }

    /// The arguments of `java` that start a worker.
    public static List<String> javaArguments(
            List<String> options, String hyphaJars, String separator, String programJars) {
        List<String> arguments = new ArrayList<>(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Djava.awt.headless=true",
                "-Dio.netty.jfr.enabled=false", // registering those events delays the first connection
                "-Dstdout.encoding=UTF-8",
                "-Dstderr.encoding=UTF-8",
                "-D" + ClassPathCheck.OF_RUN,
                "-D" + ClassPathCheck.GIVEN + "=" + programJars));
        arguments.addAll(options);
        arguments.addAll(List.of("-cp", hyphaJars + separator + programJars, WorkerMain.class.getName()));
        return arguments;
    }

    /// Adds the option for a cache of classes, unless the user has one: a JVM does not start with both.
    public static List<String> withClassCache(List<String> options, String cache) {
        if (options.stream().anyMatch(each -> each.matches("-X.*(AOT|[Ss]hare|Archive).*"))) {
            return options;
        }
        return Stream.concat(Stream.of(cache, "-Xlog:aot*=off", "-Xlog:cds*=off"), options.stream())
                .toList();
    }

    /// Adds the options of `hypha node` for a small machine, on which the second compiler takes its time from the
    /// calls. The ciphers of TLS are excepted, as only that compiler uses the processor's AES.
    public static List<String> forProcessors(int processors, List<String> options) {
        return processors > 2
                ? options
                : Stream.concat(
                                Stream.of(
                                        "-XX:Tier4InvocationThreshold=40000",
                                        "-XX:Tier4CompileThreshold=100000",
                                        "-XX:CompileCommand=quiet",
                                        compilingEarly("GHASH::update"),
                                        compilingEarly("CounterMode::crypt")),
                                options.stream())
                        .toList();
    }

    private static String compilingEarly(String method) {
        return "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider." + method + ",0.01";
    }

    public static void main(String[] arguments) {
        CommonPoolThreads.register();
        RunLog.start();
        new WorkerMain().run();
    }

    private void run() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::shutDown, "hypha-run-shutdown"));
        new BackgroundLoop(Thread.ofPlatform().name("hypha-run-input"), this::readLine).start();
        new BackgroundLoop(Thread.ofPlatform().name("hypha-run-silence"), this::countSilence).start();
        try {
            ClassPathCheck.atStart(List.of("worker"));
            Assignment given = Assignment.parse(assignment.join());
            given.properties().forEach(System::setProperty);
            RunLog.adopt(ClassPathEntry.of(System.getProperty(ClassPathCheck.GIVEN)).stream()
                    .map(ClassPathEntry::path)
                    .toList());
            RunLog.hideBreaks();
            ClusterRuntime started = start(given);
            if (Boolean.getBoolean(SIGNALS_ALL)) {
                atSignal = NodeBridge.of(started).expectJobSignal();
            }
            node = Optional.of(started);
            processes = Optional.of(ProcessService.of(started));
            ErrorGuard.whenFatal((_, _) -> end(1));
            new FullHeapExit("the worker", "give it more with -J-Xmx, or declare the memory that calls need", FULL_HEAP)
                    .start();
            output.println(READY + ((Endpoint.Tcp) started.endpoint().orElseThrow()).port());
            deleteFilesOfKilledWorkers();
        } catch (IOException | RuntimeException | Error e) {
            System.err.println(
                    String.valueOf(e.getMessage()).startsWith("HYP-")
                            ? e.getMessage()
                            : ThrowableData.of(e).stackTrace());
            end(1);
        }
    }

    private ClusterRuntime start(Assignment given) {
        grace = given.grace();
        ClusterRuntimeBuilder builder = workers.newMember(
                        given.credentials(), Boolean.getBoolean(ON_HOST), WorkerList.OUTAGE_MAX)
                .reconnectGrace(grace)
                .listen(given.listen())
                .advertise(new Endpoint.Tcp(given.address(), 0).toString())
                .policy(RunPolicy.get())
                .slowStart(!"false".equals(System.getProperty(SLOW_START)))
                .setupsOnClassPath();
        given.common().applyToWorker(builder);
        given.settings().forEach(builder::setting);
        given.traits().labels().forEach(builder::label);
        ChildBudget.ofThisWorker().ifPresent(bytes -> builder.resource(NeedResources.PROCESS_MEMORY, bytes));
        given.traits().resources().forEach(builder::resource);
        return builder.start();
    }

    private Duration readLine() throws IOException, InterruptedException {
        @Nullable String line = input.readLine();
        missedHeartbeats.set(0);
        if (line == null) {
            endWithRun();
        } else if (line.equals(FINISH)) {
            awaitDetachedCalls();
            closeChildren();
            endWithRun();
        } else if (line.equals(LEAVE)) {
            leave();
        } else if (!assignment.complete(line)) {
            workers.read(
                    line, other -> new RouteBetweenWorkers(other, () -> output.println(CANNOT_REACH + other.name())));
        }
        return Duration.ZERO;
    }

    /// The input also ends for a worker that is not ready in time, when its keeper is killed, and without a grace
    /// at each break. And the worker ends it itself with its children, one of which relays it.
    private void endWithRun() {
        pod.filter(_ -> node.isPresent()
                        && !killsChildren
                        && grace.isPositive()
                        && ProcessHandle.current().parent().equals(keeper))
                .ifPresent(PodExit::endJob);
        end(0);
    }

    /// Heartbeats go on meanwhile, since a call that has just arrived may take long.
    private void leave() {
        if (isLeaving.compareAndSet(false, true)) {
            Thread.ofPlatform().name("hypha-run-leave").start(() -> {
                var _ = node.map(it -> it.drain(LEAVING_MAX));
                pod.ifPresent(PodExit::endPod);
                end(0);
            });
        }
    }

    private Duration countSilence() throws InterruptedException {
        if (missedHeartbeats.incrementAndGet() > missedHeartbeatsMax(grace)) {
            if (pod.isPresent() && node.isPresent()) {
                endDesertedPod(pod.get(), node.get());
            }
            end(DESERTED);
        }
        return HEARTBEAT;
    }

    private void endDesertedPod(PodExit exit, ClusterRuntime own) throws InterruptedException {
        boolean hasProgram = NodeBridge.of(own).peers().values().stream()
                .anyMatch(peer -> !peer.hello().runsCalls());
        own.kill();
        if (hasProgram) { // on a direct connection, so only the carrier is broken
            exit.endPod();
        } else {
            exit.endJobIfAllAreDeserted(
                    workers.innerEndpointsBut(own.self().id().name()));
        }
    }

    /// Not a drain, which would hand waiting calls to workers that end too. Calls without a slot are a library's own,
    /// and some last as long as the node, as the master of jobs does.
    private void awaitDetachedCalls() throws InterruptedException {
        Libraries libraries = Libraries.find();
        long begun = System.nanoTime();
        while (node.stream()
                .flatMap(it -> it.tasks().stream())
                .anyMatch(task -> task.state() != TaskInfo.State.STOPPING
                        && libraries.function(task.function()).needsSlot())) {
            if (System.nanoTime() - begun > FINISH_MAX.toNanos()) {
                System.err.println("calls still run " + Durations.text(FINISH_MAX)
                        + " after the program, and are cut off; join them");
                return;
            }
            Thread.sleep(FINISH_PAUSE);
        }
    }

    /// They may fill the disk, and this worker would look for them only when it gets a file itself.
    private static void deleteFilesOfKilledWorkers() {
        Thread.ofPlatform().daemon().name("hypha-run-sweep").start(() -> {
            try {
                for (String prefix : List.of(FileCarrier.FOLDERS, TaskFolder.FOLDERS)) {
                    NodeFolder.deleteLeft(LocalDisk.defaultFolder(), prefix);
                }
            } catch (IOException e) {
                // Then no worker has had that folder.
            }
        });
    }

    /// Their own limit applies, which may be much longer than [#endingMax].
    private void closeChildren() throws InterruptedException {
        processes.ifPresent(ProcessService::closeIdleChildren);
        long saidNanos = System.nanoTime();
        while (processes.filter(it -> !it.closingClasses().isEmpty()).isPresent()) {
            missedHeartbeats.set(0); // this thread reads them
            if (System.nanoTime() - saidNanos > HEARTBEAT.toNanos()) {
                saidNanos = System.nanoTime();
                output.println(WorkerOutput.CLOSING);
            }
            Thread.sleep(FINISH_PAUSE);
        }
    }

    /// Closes on another thread, because code of the program may hang, and so may printing to a dead link.
    private synchronized void end(int exitCode) {
        try {
            Thread.ofPlatform()
                    .name("hypha-run-end")
                    .start(() -> {
                        isEnding = true;
                        node.ifPresent(ClusterRuntime::kill);
                        if (Boolean.getBoolean(OWN_FOLDER)) {
                            files.warning().ifPresent(System.err::println);
                        }
                        System.exit(exitCode);
                    })
                    .join(CLOSING_MAX);
            processes.map(ProcessService::closingClasses).stream()
                    .flatMap(List::stream)
                    .forEach(name -> System.err.println("HYP-PROC-001 a process of " + name
                            + " is killed before its close() has returned; it gets more than "
                            + Durations.text(CLOSING_MAX) + " only if the program ends normally"));
            killChildren();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }

    private void shutDown() {
        atSignal.run();
        @Nullable Long seconds = Long.getLong(Launcher.DRAIN_SECONDS);
        if (seconds != null && !isEnding) {
            node.ifPresent(it -> {
                var _ = it.drain(Duration.ofSeconds(seconds));
            });
        }
        killChildren();
    }

    /// Neither they nor a node that is cut off can delete their files.
    private void killChildren() {
        killsChildren = true;
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        NodeFolder.closeAll();
    }
}
