package dev.hypha.samples.billing;

import dev.hypha.DistributedRuntime;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.samples.workers.Program;
import dev.hypha.samples.workers.WorkerMain;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// Runs [Billing] on worker processes of this machine, and kills or upgrades them on request.
///
/// An application of your own has no code for this: on a real cluster, each worker is started by `hypha node`, and
/// the program only connects to them. [WorkerMain], [WorkerProcess], [Workers] and the shutdown hook exist only to
/// show several processes on one machine.
@Command(
        name = "hypha sample billing",
        sortOptions = false,
        description = {
            "Bills the customers of some hundred order files on three worker processes. Some files have faults.",
            "The application is in samples/src/main/java/dev/hypha/samples/billing; begin with Billing.java.",
            ""
        },
        footer = {"", "Ctrl-C ends it, with its workers."})
public final class BillingSample implements Callable<Integer> {
    static final String CLUSTER = "billing";
    private static final int NODES_MAX = 64;

    private final PrintStream out = System.out;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "The order files (*.csv). If there are none, some are created. Default: a temporary folder.")
    private @Nullable Path folder;

    @Option(names = "--files", paramLabel = "N", description = "The number of new files. Default: ${DEFAULT-VALUE}.")
    private int files = 300;

    @Option(names = "--seed", paramLabel = "N", description = "The seed of their content. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(names = "--nodes", paramLabel = "N", description = "The number of workers. Default: ${DEFAULT-VALUE}.")
    private int nodes = 3;

    @Option(
            names = "--peer",
            paramLabel = "ENDPOINT",
            description = "A node of a cluster '" + CLUSTER + "' that runs already, instead of new workers.")
    private @Nullable String peer;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "How often to bill the same files, and compare. Default: ${DEFAULT-VALUE}.")
    private int rounds = 1;

    @Option(names = "--kill", description = "Kill a worker half way, by kill -9.")
    private boolean kill;

    @Option(
            names = "--upgrade",
            description = "Give the workers the next version of their functions, one after the other, let a client of"
                    + " that version call a new function, and give the workers the former version again; the files"
                    + " are billed again and again meanwhile.")
    private boolean upgrade;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this, and exit.")
    @SuppressWarnings("UnusedVariable") // picocli shows the help by itself
    private boolean help;

    /// Runs the sample and exits.
    ///
    /// @param arguments see `--help`
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BillingSample())
                .setExecutionExceptionHandler((trouble, _, _) -> {
                    System.err.println("billing: " + trouble);
                    return 1;
                })
                .execute(arguments));
    }

    /// The order files of the folder, or new ones.
    private List<Path> orders() throws IOException {
        Path place = folder == null ? Files.createTempDirectory("hypha-orders-") : Files.createDirectories(folder);
        List<Path> found = OrderFiles.in(place);
        if (found.isEmpty()) {
            OrderFiles.write(place, files, seed);
            found = OrderFiles.in(place);
        }
        if (folder == null) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> OrderFiles.delete(place)));
        }
        return found;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        check(files >= 1, "--files takes a number from 1, was " + files);
        check(nodes >= 1 && nodes <= NODES_MAX, "--nodes takes a number from 1 to " + NODES_MAX + ", was " + nodes);
        check(!kill || nodes > 1, "--kill needs at least 2 nodes: one must be left to carry on");
        check(peer == null || !(kill || upgrade), "--kill and --upgrade are for workers of its own; leave out --peer");
        List<Path> orders = orders();
        out.println(
                "Orders:   " + orders.size() + " files in " + orders.getFirst().getParent());
        try (Workers workers = Workers.of(WorkerMain.class, CLUSTER)) {
            for (int i = 0; i < nodes && peer == null; i++) {
                WorkerProcess unusedAsAllAreAwaitedTogether = workers.add();
            }
            try (DistributedRuntime cluster = ClusterRuntime.builder()
                    .cluster(CLUSTER)
                    .client()
                    .peers(peer == null ? workers.endpoints() : new String[] {peer})
                    .connectTimeout(Duration.ofMinutes(1)) // all start at once on one machine
                    .start()) {
                out.println("Workers:  "
                        + (peer == null
                                ? workers.processes().stream()
                                        .map(each -> each.name() + " (process " + each.pid() + ")")
                                        .collect(Collectors.joining(", "))
                                : "those of " + peer));
                return bill(orders, cluster, new Incidents(workers, Program.of(WorkerMain.class), kill, upgrade));
            }
        }
    }

    private int bill(List<Path> orders, DistributedRuntime cluster, Incidents incidents)
            throws IOException, InterruptedException {
        Billing billing = Billing.of(incidents.halfWay(orders), cluster, incidents::printAbove);
        int round = 1;
        while (round < rounds || !incidents.over()) {
            round++;
            Billing again = Billing.of(orders, cluster, incidents::printAbove);
            if (!again.sameAs(billing)) {
                out.println("DIFFERENT in round " + round + ": " + again + " after " + billing);
                return 1;
            }
        }
        billing.failures().forEach((file, why) -> out.println("Failed:   " + file.getFileName() + ": " + why));
        out.println(round > 1 ? "Bills:    " + round + " times the same" : "Bills:");
        billing.amounts().forEach((customer, amount) -> out.printf("%,12.2f  %s%n", amount, customer));
        return 0;
    }

    private void check(boolean right, String message) {
        if (!right) {
            throw new ParameterException(new CommandLine(this), message);
        }
    }
}
