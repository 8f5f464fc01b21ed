package dev.hypha.cli.internal.run.report;

import dev.hypha.ProgressLine;
import dev.hypha.core.internal.bridge.OutputBuffer;

/// Shows what one worker prints, with its name. Thread safe.
public final class WorkerOutput {
    private final String worker;
    private final Messages messages;
    private long dropped;

    public WorkerOutput(String worker, Messages messages) {
        this.worker = worker;
        this.messages = messages;
    }

    public synchronized void show(OutputBuffer.Printed printed) {
        for (String line : printed.lines()) {
            ProgressLine.printAbove(messages.stream(), "[" + worker + "] " + line);
        }
        if (dropped == 0 && printed.dropped() > 0) {
            messages.say(worker, "prints too fast, so some lines are dropped; return large output as a result");
        }
        dropped += printed.dropped();
    }

    /// Says how much is missing.
    public synchronized void end() {
        if (dropped > 0) {
            messages.say(worker, Messages.count(dropped, "line") + " of output dropped");
        }
    }
}
