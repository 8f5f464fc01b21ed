package dev.hypha.cli.internal.run;

import dev.hypha.cluster.ClusterRuntime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/// The runtimes whose failed calls the console lists: those that the program has open, and the last closed ones.
/// Thread safe.
final class RecentClients {
    private static final int CLOSED_MAX = 4;

    private final List<ClusterRuntime> kept = new ArrayList<>();
    private final Queue<ClusterRuntime> closed = new ArrayDeque<>();

    void add(ClusterRuntime client) {
        synchronized (this) {
            kept.add(client);
        }
        var _ = client.left().thenRun(() -> noteClosed(client));
    }

    private synchronized void noteClosed(ClusterRuntime client) {
        closed.add(client);
        if (closed.size() > CLOSED_MAX) {
            kept.remove(closed.remove());
        }
    }

    synchronized List<ClusterRuntime> all() {
        return List.copyOf(kept);
    }
}
