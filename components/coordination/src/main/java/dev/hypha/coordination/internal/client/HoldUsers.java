package dev.hypha.coordination.internal.client;

import dev.hypha.core.internal.bridge.ClosingThread;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The threads that have taken or used a hold, and so may still work under it. A runtime that closes waits for these
/// only, because many programs keep a lock to their end and never close it. Guarded by the lock of its [LockClaim].
final class HoldUsers {
    /// Where a thread is when it does no work: in `System.exit`, which waits for the hook that closes the runtime, or
    /// idle in a pool.
    private static final Pattern AT_REST =
            Pattern.compile("java\\.lang\\.Shutdown\\..*|.*\\.(ThreadPoolExecutor\\.getTask|ForkJoinPool\\.awaitWork)");

    private final Set<Thread> threads = new HashSet<>(2);
    private int sizeAfterPruning;

    HoldUsers() {
        addCurrent();
    }

    void addCurrent() {
        add(Thread.currentThread());
    }

    void add(Thread user) {
        if (threads.add(user) && threads.size() > 2 * sizeAfterPruning + 1) {
            threads.removeIf(each -> !each.isAlive());
            sizeAfterPruning = threads.size();
        }
    }

    List<Thread> threads() {
        return List.copyOf(threads);
    }

    /// Whether a thread can go on with its work while the runtime closes.
    static boolean canGoOn(Thread user) {
        return user.isAlive()
                && !user.equals(ClosingThread.current())
                && Stream.of(user.getStackTrace())
                        .noneMatch(frame -> AT_REST.matcher(frame.getClassName() + "." + frame.getMethodName())
                                .matches());
    }
}
