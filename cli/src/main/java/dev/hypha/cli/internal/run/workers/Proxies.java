package dev.hypha.cli.internal.run.workers;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The children of a [Carrier], such as the `ssh` to a jump host. They ignore the SIGHUP by which `ssh` ends them, as
/// it does itself, and would outlast it on a link that hangs. Once it has ended, nothing shows whose they were.
final class Proxies {
    /// By then `ssh` has started its proxies, unless the machine is busy.
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Set<ProcessHandle> found = ConcurrentHashMap.newKeySet();

    /// Looks for the children of a command at growing intervals, and kills them when it has failed.
    void watch(Process command) {
        lookAfter(1, command);
    }

    /// @param seconds since the command began
    private void lookAfter(long seconds, Process command) {
        RunThreads.after(LOOK, () -> {
            if (command.isAlive()) {
                if (Long.bitCount(seconds) == 1) {
                    RunThreads.named("proxies")
                            .start(() -> command.descendants().forEach(found::add));
                }
                lookAfter(seconds + 1, command);
            } else if (command.exitValue() != 0) {
                kill();
            }
        });
    }

    boolean contains(ProcessHandle process) {
        return found.contains(process);
    }

    void kill() {
        found.forEach(ProcessHandle::destroyForcibly);
    }
}
