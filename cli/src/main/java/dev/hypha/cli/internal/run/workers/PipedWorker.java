package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.keeper.MarkedLines;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.Route;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.core.internal.bridge.FullHeapExit;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.spi.internal.BackgroundLoop;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A worker that is a child of this JVM.
final class PipedWorker extends WorkerProcess {
    /// For how long the warning of a full heap explains a silence.
    private static final Duration COLLECTING_MAX = Duration.ofMinutes(1);

    private final Process process;
    private final WorkerOutput output;
    private final PrintWriter input;
    private final OutputBuffer printed = new OutputBuffer(System::nanoTime);
    private final Thread reader = RunThreads.named("output").unstarted(this::read);
    private final BackgroundLoop heartbeats;
    private volatile boolean wasSilent;
    private volatile boolean hasFullHeap;
    private volatile Optional<Long> collectsSince = Optional.empty();

    PipedWorker(Process process, WorkerOutput output, WorkerList list) {
        this.process = process;
        this.output = output;
        input = new PrintWriter(process.getOutputStream(), true, UTF_8);
        WorkerList.Changes changes = list.changes();
        heartbeats = whileAlive("heartbeat", WorkerMain.HEARTBEAT, () -> input.println(changes.next()));
        reader.start();
        whileAlive("terminal", WorkerMain.OUTPUT_PERIOD, this::showOutput).start();
    }

    private BackgroundLoop whileAlive(String name, Duration period, Runnable round) {
        return new BackgroundLoop(RunThreads.named(name), () -> {
            round.run();
            return process.isAlive() ? period : BackgroundLoop.END;
        });
    }

    @Override
    void assign(Assignment assignment) {
        input.println(assignment.line());
        heartbeats.start();
    }

    @Override
    void heartbeat() {
        heartbeats.wake();
    }

    @Override
    void whenEnded(Runnable action) {
        RunThreads.named("end").start(() -> {
            try {
                process.waitFor(); // `onExit` needs the common pool, which the program may keep busy
                action.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    Route routeTo(WorkerList.Entry worker) {
        return dialler -> dialler.connect(worker.advertised());
    }

    private void read() {
        try (InputStream from = process.getInputStream();
                OutputStream to = printed.newStream(UTF_8)) {
            port.complete(Integer.parseInt(MarkedLines.next(from, WorkerMain.READY, to)));
            from.transferTo(to);
        } catch (IOException e) {
            port.completeExceptionally(e);
        }
    }

    private synchronized void showOutput() {
        var lines = printed.take();
        String text = lines.toString();
        if (text.contains(FullHeapExit.STAYS_FULL)) {
            hasFullHeap = true;
        }
        if (text.contains(FullHeapExit.MOSTLY_COLLECTS)) {
            collectsSince = Optional.of(System.nanoTime());
        }
        output.show(lines);
    }

    @Override
    String awaitEnd() throws InterruptedException {
        int exitCode = process.waitFor();
        reader.join(WorkerMain.LAST_OUTPUT_MAX);
        showOutput();
        if (exitCode == WorkerMain.FULL_HEAP || (wasSilent && hasFullHeap)) {
            return causeOf(WorkerMain.FULL_HEAP);
        }
        if (wasSilent
                && collectsSince
                        .filter(since -> System.nanoTime() - since < COLLECTING_MAX.toNanos())
                        .isPresent()) {
            return "HYP-RUN-009 its heap is full, so it has stopped answering, and was killed";
        }
        return wasSilent
                ? "it has stopped answering, and was killed; to wait for it instead, add --setting " + Workers.GRACE_KEY
                        + "=5m"
                : causeOf(exitCode);
    }

    /// It cannot end its children itself.
    void killSilent() {
        wasSilent = true;
        List<ProcessHandle> children = process.descendants().toList();
        process.toHandle().destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    void end(boolean hasReturned) {
        if (hasReturned) {
            input.println(WorkerMain.FINISH);
        }
        input.close();
        try {
            while (!process.waitFor(WorkerMain.endingMax(hasReturned))) {
                if (!output.takeClosing()) {
                    process.destroyForcibly();
                    break;
                }
            }
            var _ = awaitEnd();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
