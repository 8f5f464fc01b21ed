package dev.hypha.cli.internal.run.report;

import dev.hypha.ProgressLine;
import dev.hypha.core.internal.bridge.OutputBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/// Shows what one worker prints, with its name. Thread safe.
public final class WorkerOutput {
    /// What a worker prints each second while its child processes close. It is not shown.
    public static final String CLOSING = "hypha-run: children are closing";

    private final String worker;
    private final Messages messages;
    private long dropped;
    private final AtomicBoolean isClosing = new AtomicBoolean();

    public WorkerOutput(String worker, Messages messages) {
        this.worker = worker;
        this.messages = messages;
    }

    public synchronized void show(OutputBuffer.Printed printed) {
        for (String line : printed.lines()) {
            boolean saysClosing = line.endsWith(CLOSING);
            isClosing.compareAndSet(false, saysClosing);
            if (!line.equals(CLOSING)) {
                String own = saysClosing ? line.substring(0, line.length() - CLOSING.length()) : line;
                ProgressLine.printAbove(messages.stream(), "[" + worker + "] " + own);
            }
        }
        if (dropped == 0 && printed.dropped() > 0) {
            messages.say(worker, "prints too fast, so some lines are dropped; return large output as a result");
        }
        dropped += printed.dropped();
    }

    /// Whether the worker has said since the last question that its child processes close, and so needs more time.
    public boolean takeClosing() {
        return isClosing.getAndSet(false);
    }

    /// Says how much is missing.
    public synchronized void end() {
        if (dropped > 0) {
            messages.say(worker, Messages.count(dropped, "line") + " of output dropped");
        }
    }
}
