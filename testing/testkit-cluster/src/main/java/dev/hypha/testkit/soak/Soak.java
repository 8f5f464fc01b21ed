package dev.hypha.testkit.soak;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Runs rounds of load and faults, and audits all calls after each round: `hypha soak`.
@Command(
        name = "hypha soak",
        mixinStandardHelpOptions = false,
        sortOptions = false,
        description = {
            "Puts a cluster under constant load and causes a fault in each round: kill, pause, drain, restart,"
                    + " partition, a one-way cut, a reset. Each round also loads a small new cluster, whose client closes."
                    + " Then these conditions are checked:",
            "accepted = succeeded + failed + lost; each failure has a cause; no attempt started twice; no call ran"
                    + " that was reported as not run; no node still holds anything for a call.",
            "",
            "Exits with 0 if they hold in all rounds. Otherwise prints the affected calls and exits with 1."
        })
public final class Soak implements Callable<Integer> {
    private static final int SHOWN_MAX = 10;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "100", description = "number of rounds (default 100)")
    private int rounds;

    @Option(names = "--first-round", paramLabel = "N", defaultValue = "1", description = "the first round (default 1)")
    private int first;

    @Option(names = "--seed", paramLabel = "N", description = "decides what happens in which round (default: random)")
    private long seed = ThreadLocalRandom.current().nextLong(1, Integer.MAX_VALUE);

    @Option(names = "--nodes", paramLabel = "N", defaultValue = "5", description = "number of workers (default 5)")
    private int nodes;

    @Option(names = "--in-process", description = "run nodes in this JVM, not as processes: faster")
    private boolean inProcess;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "show this and exit")
    @SuppressWarnings("UnusedVariable") // read by picocli
    private boolean help;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    /// Created only by picocli.
    Soak() {}

    /// Runs the command and exits.
    ///
    /// @param arguments the options of `--help`
    public static void main(String[] arguments) {
        System.exit(command().execute(arguments));
    }

    static CommandLine command() {
        return new CommandLine(new Soak());
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (nodes < 2 || rounds < 1 || first < 1) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--nodes must be at least 2, --rounds and --first-round at least 1");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("seed " + seed + ", " + nodes + (inProcess ? " nodes in this JVM" : " worker processes"));
        long begun = System.nanoTime();
        SoakCluster cluster =
                inProcess ? FaultedCluster.inProcess(nodes, seed) : FaultedCluster.ofProcesses(nodes, seed);
        try (SoakRounds soak = new SoakRounds(cluster, seed, cluster.workers())) {
            for (int number = first; number < first + rounds; number++) {
                List<String> wrong = soak.runBothParts(number);
                if (!wrong.isEmpty()) {
                    out.println("round " + number + ", " + soak.describe(number) + ": " + wrong.size()
                            + " imbalances; the first:");
                    wrong.stream().limit(SHOWN_MAX).forEach(line -> out.println("  " + line));
                    out.println("again: hypha soak --seed " + seed + " --nodes " + nodes
                            + (inProcess ? " --in-process" : "") + " --first-round " + number + " --rounds 1");
                    out.println(soak.calls());
                    out.flush();
                    return 1;
                }
                out.printf("round %d: %s; %s%n", number, soak.describe(number), soak.calls());
                out.flush();
            }
            out.printf(
                    "balanced: %d rounds in %d s, %s%n",
                    rounds, (System.nanoTime() - begun) / 1_000_000_000, soak.faults());
            out.println(soak.calls());
        }
        out.flush();
        return 0;
    }
}
