package dev.hypha.cli.internal.run.keeper;

import java.io.IOException;

/// A daemon thread that works until its stream ends.
final class StreamThread {
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    private StreamThread() {}

    static Thread start(String name, Work work) {
        Thread thread = unstarted(name, work);
        thread.start();
        return thread;
    }

    static Thread unstarted(String name, Work work) {
        return Thread.ofPlatform().daemon().name("hypha-keeper-".concat(name)).unstarted(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException e) {
                // A carrier or the worker has ended, and the command decides what follows.
            }
        });
    }
}
