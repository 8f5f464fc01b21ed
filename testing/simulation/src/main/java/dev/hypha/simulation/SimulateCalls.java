package dev.hypha.simulation;

import dev.hypha.simulation.scenario.HolderScenario;
import dev.hypha.simulation.scenario.Scenario;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `./hypha simulate calls`.
@Command(
        name = "hypha simulate calls",
        sortOptions = false,
        description = {
            "Runs random calls and faults on real nodes, on one thread and in simulated time, and checks the guarantees of docs/semantics.md. With the same code, a seed always takes the same steps.",
            "",
            "Exits with 1 if a seed violates an invariant, and prints the command that replays it."
        })
public final class SimulateCalls implements Callable<Integer> {
    private static final long PROGRESS_NANOS = Duration.ofSeconds(10).toNanos();

    @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "the first seed (default 1)")
    private long first;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "1",
            description = "the number of seeds to run (default 1)")
    private long seeds;

    @Option(names = "--locks", description = "run holders of locks instead of calls, and check docs/coordination.md")
    private boolean locks;

    @Option(names = "--trace", description = "print all spawns, starts, outcomes, faults, frames and stalls")
    private boolean traces;

    @Option(names = "--fingerprints", description = "print the fingerprint of each seed, to compare two runs")
    private boolean fingerprints;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "show this and exit")
    @SuppressWarnings("UnusedVariable") // read by picocli
    private boolean help;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    SimulateCalls() {}

    /// Runs the command, and exits with its code.
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SimulateCalls()).execute(arguments));
    }

    @Override
    public Integer call() {
        if (seeds < 1) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--seeds must be at least 1, was " + seeds);
        }
        PrintWriter out = spec.commandLine().getOut();
        Simulation simulation = new Simulation(locks ? HolderScenario.class : Scenario.class);
        Findings findings = new Findings(out, locks);
        long begun = System.nanoTime();
        long told = begun;
        for (long done = 1; done <= seeds; done++) {
            SeedResult result = simulation.run(first + done - 1, traces ? out::println : null);
            findings.add(result);
            if (fingerprints) {
                out.printf("seed %d has the fingerprint %016x%n", result.seed(), result.fingerprint());
            }
            if (System.nanoTime() - told > PROGRESS_NANOS) {
                told = System.nanoTime();
                spec.commandLine()
                        .getErr()
                        .printf(
                                "%s; about %.0f s left%n",
                                findings.counts(), (told - begun) / 1e9 / done * (seeds - done));
            }
        }
        findings.printSummary();
        return findings.allPassed() ? 0 : 1;
    }
}
