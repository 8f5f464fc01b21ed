package dev.hypha.processes.internal.child;

import dev.hypha.Cancellation;
import dev.hypha.ChannelAddress;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.Shared;
import dev.hypha.TaskContext;
import dev.hypha.TaskId;
import dev.hypha.blobs.internal.DerivedObjects;
import dev.hypha.core.internal.bridge.ProgramFiles;
import dev.hypha.core.internal.callee.ProcessTrees;
import dev.hypha.core.internal.callee.TaskFolder;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.processes.internal.link.CallHeader;
import dev.hypha.processes.internal.link.Message.Kind;
import dev.hypha.processes.internal.link.MessageWriter;
import dev.hypha.processes.internal.link.Setup;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.SharedValues;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.MDC;

/// The context of a call in a child. What it reports goes to the call's own context in the node.
final class ChildTask implements TaskContext, SharedValues.Source, AutoCloseable {
    /// What all calls of a child share.
    record Surroundings(
            Setup setup, Parent parent, ValueCodec values, SharedFiles shared, ChildCancellation cancellation) {}

    private final ProcessFunction<?, ?> function;
    private final CallHeader header;
    private final Optional<TaskFolder> folder;
    private final Surroundings child;
    private final TimeLimit limit;
    private final Thread thread = Thread.currentThread();
    private final ProcessTrees programs = new ProcessTrees();
    private final Map<String, Object> sharedByKey = new ConcurrentHashMap<>();
    private final Map<String, DerivedObjects> derivedByKey = new ConcurrentHashMap<>();
    private final AtomicInteger programsKnownToRun = new AtomicInteger();
    private volatile boolean hasPrograms;
    private boolean ended;

    ChildTask(ProcessFunction<?, ?> function, CallHeader header, Optional<TaskFolder> folder, Surroundings child) {
        this.folder = folder;
        this.function = function;
        this.header = header;
        this.child = child;
        this.limit = TimeLimit.of(header.remaining()).orSooner(TimeLimit.of(header.timeLimit()));
    }

    void begin() {
        child.cancellation.throwIfRequested();
        MDC.setContextMap(header.logContext());
        header.timeLimit().ifPresent(_ -> tell(Kind.BEGUN, _ -> {}));
    }

    /// A thread that outlasts this call must not report for the next one.
    private synchronized void tell(Kind kind, Consumer<MessageWriter> body) {
        if (!ended) {
            child.parent.tell(kind, body);
        }
    }

    /// The stack at a request to stop is the last one: it shows what took too long, and not the cleanup.
    void reportStack() {
        List<StackTraceElement> stack = ChildMain.FRAMES.ofFunction(thread.getStackTrace());
        if (!child.cancellation.isRequested()) {
            tell(Kind.STACK, out -> OutcomeFrame.writeStack(stack, out));
        }
    }

    void killPrograms() {
        programs.kill();
    }

    void checkProgramsWereNotCutOff() {
        if (hasPrograms) {
            child.cancellation.throwIfRequested();
        }
    }

    @Override
    public synchronized void close() {
        derivedByKey.values().forEach(DerivedObjects::leave);
        derivedByKey.clear();
        header.timeLimit().ifPresent(_ -> tell(Kind.RETURNED, _ -> {}));
        ended = true;
        child.cancellation.forgetActions();
        killPrograms();
    }

    @Override
    public TaskId id() {
        return header.id();
    }

    @Override
    public Optional<String> name() {
        return header.name();
    }

    @Override
    public int attempt() {
        return header.attempt();
    }

    @Override
    public NodeId caller() {
        return new NodeId(header.caller());
    }

    @Override
    public List<String> callerIdentities() {
        return header.callerIdentities();
    }

    @Override
    public NodeId node() {
        return child.setup.node();
    }

    @Override
    public Optional<Duration> remaining() {
        return limit.isNone() ? Optional.empty() : Optional.of(Duration.ofNanos(Math.max(0, limit.remainingNanos())));
    }

    @Override
    public Cancellation cancellation() {
        return child.cancellation;
    }

    @Override
    public void report(Progress progress) {
        tell(Kind.PROGRESS, out -> {
            out.writeLong(progress.done());
            out.writeLong(progress.total());
            out.writeString(progress.message());
        });
    }

    @Override
    public void checkpoint(Object state) {
        int running = programs.running().size();
        if (programsKnownToRun.getAndSet(running) > running) {
            tell(Kind.PROGRAMS_ENDED, out -> out.writeVarInt(running));
        }
        tell(Kind.CHECKPOINT, Checkpoint.of(function, state, child.values)::write);
    }

    @Override
    public <T> Optional<T> restored(Class<T> type) {
        Checkpoint.requireType(function, type);
        return header.restored()
                .map(bytes -> Checkpoint.read(new WireReader(child.values, bytes.duplicate()))
                        .read(child.values, type));
    }

    @Override
    @SuppressWarnings("unchecked") // the share was made of a T
    public <T> T get(Shared<T> shared) {
        return (T) sharedByKey.computeIfAbsent(shared.key(), _ -> child.shared.get(shared));
    }

    @Override
    public <T, D, E extends Exception> D derive(
            Shared<T> shared, Class<D> type, Shared.Derivation<? super T, ? extends D, E> derivation) throws E {
        return derivedByKey
                .computeIfAbsent(shared.key(), _ -> child.shared.enterDerived(shared))
                .get(type, () -> derivation.build(get(shared)));
    }

    @Override
    public Process start(ProcessBuilder program) throws IOException {
        hasPrograms = true;
        programsKnownToRun.incrementAndGet();
        tell(Kind.PROGRAM, out -> out.writeString(ProgramFiles.nameOf(program).orElse("")));
        return programs.start(program);
    }

    @Override
    public Path folder() throws IOException {
        return files().work();
    }

    @Override
    public DataFile run(Object... command) throws IOException, InterruptedException {
        return files().run(this, command);
    }

    private TaskFolder files() throws IOException {
        return folder.orElseThrow(() -> new IOException("HYP-FILE-002 node " + node()
                + " cannot write to its temporary folder; set its java.io.tmpdir to another one"));
    }

    @Override
    public List<Integer> units(String resource) {
        return header.units().getOrDefault(resource, List.of());
    }

    /// The child's own variable may be a selection already.
    @Override
    public String visibleDevices(String resource) {
        return child.setup.devices().select(resource, units(resource));
    }

    @Override
    public DistributedRuntime runtime() {
        throw lacks("runtime");
    }

    @Override
    public ChannelReceiver receive(String name) {
        throw lacks("channels");
    }

    @Override
    public ChannelSender send(ChannelAddress address) {
        throw lacks("channels");
    }

    private UnsupportedOperationException lacks(String what) {
        return new UnsupportedOperationException(
                "HYP-PROC-003 " + function.name() + " runs in its own process, which has no " + what
                        + "; move that part to a function of an ordinary class, which spawns this one and passes what it needs");
    }
}
