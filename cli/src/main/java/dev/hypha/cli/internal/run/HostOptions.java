package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.hosts.HostSetup;
import dev.hypha.cli.internal.run.workers.HostGroup;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The options that choose one kind of other machines for the workers.
sealed interface HostOptions permits SshOptions, KubernetesOptions, SlurmOptions {
    /// Each has three processes and three threads on this machine.
    int SCHEDULED_MAX = 500;

    /// The option that asks for these machines.
    String option();

    /// Describes the hosts, and starts nothing yet.
    ///
    /// @throws IllegalArgumentException if an option is missing or wrong
    HostGroup hosts(HostSetup setup) throws InterruptedException;

    /// The names of the workers that a scheduler starts.
    ///
    /// @param count the value of [#option]
    /// @param others the options that have no meaning without it
    default List<String> scheduledWorkers(@Nullable Integer count, String others) {
        if (count == null) {
            throw new IllegalArgumentException(others + " " + option() + " with the number of workers");
        } else if (count < 1 || count > SCHEDULED_MAX) {
            throw new IllegalArgumentException(option() + " must be 1 to " + SCHEDULED_MAX + ", was " + count
                    + "; give each worker more processors with --cpus");
        }
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> "worker-" + number)
                .toList();
    }

    /// A name by which a scheduler lists the jobs of one run.
    static String newJobName() {
        return "hypha-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    }
}
