package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.keeper.Note;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.spi.internal.IdleThreads;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/// Shows the lines of one keeper on a thread of its own, while there are any. Printing may block for any time, as
/// behind a pager, and calls may travel on the same carrier. The keeper sends only a bounded amount beyond [#shown].
final class KeeperOutput implements AutoCloseable {
    private final WorkerOutput output;
    private final Consumer<String> whenUnreachable;
    private final ExecutorService printer = IdleThreads.serial("hypha-run-output");
    private volatile long shown;

    /// @param whenUnreachable gets the name of each worker to which this one cannot connect
    KeeperOutput(WorkerOutput output, Consumer<String> whenUnreachable) {
        this.output = output;
        this.whenUnreachable = whenUnreachable;
    }

    /// Takes each of the keeper's numbered notes once, in their order.
    void take(Note note) {
        printer.execute(() -> {
            if (note.kind() == Note.Kind.OUTPUT) {
                showLine(note.text());
            } else if (note.kind() == Note.Kind.DROPPED) {
                output.show(new OutputBuffer.Printed(List.of(), Long.parseLong(note.text())));
            }
            shown = note.number();
        });
    }

    private void showLine(String line) {
        int mark = line.indexOf(WorkerMain.CANNOT_REACH);
        if (mark != 0) {
            output.show(new OutputBuffer.Printed(List.of(mark < 0 ? line : line.substring(0, mark)), 0));
        }
        if (mark >= 0) {
            whenUnreachable.accept(line.substring(mark + WorkerMain.CANNOT_REACH.length()));
        }
    }

    /// Shows what the host has printed beside the keeper.
    void show(OutputBuffer.Printed printed) {
        printer.execute(() -> output.show(printed));
    }

    /// As [WorkerOutput#takeClosing].
    boolean takeClosing() {
        return output.takeClosing();
    }

    /// The number of the last note that needs no keeping any more.
    long shown() {
        return shown;
    }

    /// Waits until all is shown.
    @Override
    public void close() {
        printer.close();
    }
}
