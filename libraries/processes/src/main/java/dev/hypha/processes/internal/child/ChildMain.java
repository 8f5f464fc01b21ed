package dev.hypha.processes.internal.child;

import dev.hypha.Cancellation;
import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.callee.FunctionFrames;
import dev.hypha.core.internal.callee.Stages;
import dev.hypha.core.internal.callee.TaskFolder;
import dev.hypha.core.internal.children.ParentWatch;
import dev.hypha.core.internal.children.ProcessSessions;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.processes.internal.link.BegunCalls;
import dev.hypha.processes.internal.link.CallHeader;
import dev.hypha.processes.internal.link.Message;
import dev.hypha.processes.internal.link.Message.Kind;
import dev.hypha.processes.internal.link.Setup;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.TaskBinding;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.DataFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Serves the calls of its parent one after the other, on the main thread.
public final class ChildMain {
    static final FunctionFrames FRAMES = new FunctionFrames(ChildMain.class);

    private static final Duration STACK_PERIOD = Duration.ofMillis(100);

    private final Parent parent;
    private final Setup setup;
    private final long memoryBytes;
    private final ChildCode code;
    private final SharedFiles shared;
    private final ChildTask.Surroundings surroundings;
    private volatile @Nullable ChildTask running;

    /// It may overtake its call, on the other link. It never belongs to an earlier one: a stopped call is the last.
    private final ChildCancellation cancellation = new ChildCancellation(Thread.currentThread());

    private ChildMain(Parent parent, ChildCode code) throws IOException {
        this.parent = parent;
        this.code = code;
        Message first = parent.nextRequest();
        this.setup = Setup.read(first);
        this.memoryBytes = first.body().readLong();
        this.shared = new SharedFiles(parent, code.values);
        this.surroundings = new ChildTask.Surroundings(setup, parent, code.values, shared, cancellation);
    }

    /// Runs the child.
    ///
    /// @param arguments its folder, and the socket of its parent
    public static void main(String[] arguments) {
        ProcessSessions.lowerOwnPriority();
        Path folder = Path.of(arguments[0]);
        ParentWatch watch = new ParentWatch(folder);
        ChildCode code = new ChildCode();
        try {
            BegunCalls begun = new BegunCalls(folder);
            ChildMain child = new ChildMain(new Parent(Path.of(arguments[1]), code.valuesForParent, watch), code);
            watch.start(() -> child.handle(child.parent.nextNotice()));
            child.run(begun);
        } catch (IOException e) {
            System.err.println(e); // for a parent that still lives
            watch.halt();
        } catch (Throwable e) {
            System.err.print(ThrowableData.of(e).stackTrace());
            Runtime.getRuntime().halt(1); // a thread of the application could keep the JVM alive
        }
        System.exit(0);
    }

    private void run(BegunCalls begun) throws IOException {
        setup.properties().forEach(System.getProperties()::putIfAbsent);
        StopSignals.ignore();
        ChildOutput.install(parent, setup.logLevel());
        Runtime.getRuntime().addShutdownHook(new Thread(this::reportExit));
        new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-stack"), this::reportStack).start();
        try {
            code.load(setup);
        } catch (Throwable e) {
            Throwable cause = e instanceof ExceptionInInitializerError && e.getCause() != null ? e.getCause() : e;
            parent.answer(threw(new IllegalStateException(
                    "HYP-PROC-002 " + code.name() + " cannot be set up in its process: " + cause, e)));
            return;
        }
        Wear wear = new Wear(memoryBytes);
        parent.answer(parent.encode(Kind.READY, _ -> {}));
        while (serveNext(begun, wear)) {
            running = null;
        }
        code.close();
    }

    /// @return false if the parent wants no more
    private boolean serveNext(BegunCalls begun, Wear wear) throws IOException {
        Message request = parent.nextRequest();
        if (request.kind() == Kind.END) {
            return false;
        }
        int calls = begun.add();
        CallHeader header = CallHeader.read(request);
        ByteBuffer answer = serve(code.function(header.function()), header, request.body());
        wear.after(calls, answer.capacity()).ifPresent(parent::askForReplacement);
        parent.answer(answer);
        return true;
    }

    private <A> ByteBuffer serve(ProcessFunction<A, ?> function, CallHeader header, WireReader in) {
        Optional<TaskFolder> folder =
                Optional.of(in.readText()).filter(it -> !it.isEmpty()).map(it -> new TaskFolder(Path.of(it)));
        A arguments;
        try {
            arguments = DataFiles.with(DataFiles.PATHS, () -> function.readArguments(in));
            in.reset(ByteBuffer.allocate(0)); // frees their bytes for the function
        } catch (RuntimeException | Error e) {
            return failed(OutcomeFrame.unreadable(function, e));
        }
        @Nullable Object result;
        try (ChildTask task = new ChildTask(function, header, folder, surroundings)) {
            running = task;
            task.begin();
            result = ScopedValue.where(TaskBinding.CURRENT, task).call(() -> invoke(function, arguments));
            task.checkProgramsWereNotCutOff();
        } catch (Throwable e) {
            Wear.of(e).ifPresent(parent::askForReplacement);
            return threw(e);
        }
        try {
            return DataFiles.with(
                    DataFiles.PATHS,
                    () -> parent.encode(Kind.RESULT, out -> OutcomeFrame.writeResult(function, result, out)));
        } catch (RuntimeException | Error e) {
            return failed(OutcomeFrame.unencodable(function, e));
        }
    }

    private <A> @Nullable Object invoke(ProcessFunction<A, ?> function, A arguments) throws Throwable {
        Thread.currentThread().setContextClassLoader(code.classes());
        @Nullable Object value = function.invokeHere(arguments, code.receiver());
        return function.traits().awaited() ? Stages.await(function, value) : value;
    }

    private ByteBuffer threw(Throwable thrown) {
        return failed(new Failure.Threw(ThrowableData.encoded(FRAMES.trimmed(thrown), code.values), setup.node()));
    }

    private ByteBuffer failed(Failure failure) {
        return parent.encode(Kind.FAILURE, out -> out.writeFailure(failure));
    }

    // ---- on other threads

    private void handle(Message notice) {
        if (notice.kind() == Kind.SHARED_FILE) {
            shared.answered(notice.body());
            return;
        }
        Cancellation.Reason why = Cancellation.Reason.valueOf(notice.body().readText());
        Thread.ofPlatform()
                .daemon()
                .name("hypha-stop")
                .start(
                        () -> { // this thread must go on watching the parent
                            reportStack();
                            cancellation.request(why);
                            Optional.ofNullable(running).ifPresent(ChildTask::killPrograms);
                        });
    }

    private Duration reportStack() {
        Optional.ofNullable(running).ifPresent(ChildTask::reportStack);
        return STACK_PERIOD;
    }

    /// A signal runs this hook too, and the exit code does not tell the two apart.
    private void reportExit() {
        for (StackTraceElement[] stack : Thread.getAllStackTraces().values()) {
            List<StackTraceElement> exit = FRAMES.ofFunction(stack).stream()
                    .dropWhile(each -> !(each.getClassName().equals(Runtime.class.getName())
                            && each.getMethodName().equals("exit")))
                    .toList();
            if (!exit.isEmpty()) {
                parent.tell(Kind.EXITING, out -> OutcomeFrame.writeStack(exit, out));
            }
        }
    }
}
