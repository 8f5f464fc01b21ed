package dev.hypha.cli.internal.run.hosts;

import dev.hypha.cli.internal.run.workers.MachineEnd;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Where one worker runs: a command that gives a shell, such as `ssh`. A scheduler may choose another machine for each
/// of the worker's successors. Used by one thread after the other.
///
/// Its methods throw a `LaunchException` with the cause and the remedy.
public interface Machine {
    /// The name of its worker.
    String name();

    /// Returns a shell for a new worker. A scheduler may let this wait for any time.
    RemoteShell logIn() throws IOException, InterruptedException;

    /// Describes the machine of the last login.
    Site describe(RemoteShell shell) throws IOException, InterruptedException;

    /// Whether a worker can outlive its shell's command. Otherwise [#logInAgain] is not called.
    boolean takesMoreLogins();

    /// Returns another shell beside the worker.
    ///
    /// @return empty if that machine is known to be gone
    Optional<RemoteShell> logInAgain() throws IOException, InterruptedException;

    /// As [dev.hypha.cli.internal.run.workers.Host#whyEnded].
    default Optional<MachineEnd> whyEnded(List<String> carrierErrors) throws InterruptedException {
        return Optional.empty();
    }

    /// As [dev.hypha.cli.internal.run.workers.Host#release].
    default void release() throws InterruptedException {}

    /// How the user gives it a Java.
    default String remedyForJava() {
        return "install one there";
    }

    /// What a worker has to know of its machine.
    ///
    /// @param listen the address at which it listens
    /// @param inner the one at which its own network reaches it
    /// @param outer the one at which the user's machine would
    /// @param drain how long calls may go on after SIGTERM; empty if that ends the worker at once
    /// @param sharesFolder whether the shell is in the program's own working folder
    /// @param properties further ones for the worker's JVM
    record Site(
            String listen,
            String inner,
            String outer,
            WorkerSize size,
            Optional<Duration> drain,
            boolean sharesFolder,
            Map<String, String> properties) {
        /// What a drain needs after its calls: to cancel the rest, hand over shared values, and say goodbye.
        private static final Duration AFTER_DRAIN = Duration.ofSeconds(10);

        /// The drain that is over when a scheduler sends SIGKILL.
        ///
        /// @param untilKill counted from SIGTERM
        public static Optional<Duration> drainWithin(Duration untilKill) {
            return Optional.of(untilKill.compareTo(AFTER_DRAIN) > 0 ? untilKill.minus(AFTER_DRAIN) : Duration.ZERO);
        }
    }
}
