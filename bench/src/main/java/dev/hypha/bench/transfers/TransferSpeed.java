package dev.hypha.bench.transfers;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Runs;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.SlowLink;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Copies each file of a folder on one of two SSH hosts, with `hypha run` and with `parallel --trc`. The hosts are
/// behind a jump host, and the user's machine is behind a [SlowLink]. It needs root, and what `ssh.sh` needs.
///
/// A call sleeps instead of computing, because all hosts share this machine's processors.
public final class TransferSpeed {
    private static final Path CHECKOUT = Path.of(System.getProperty("hypha.bench.checkout"));
    private static final Path SERVERS = CHECKOUT.resolve("distribution/src/test/servers");
    private static final Pattern BATCH_TIME = Pattern.compile("the batch took ([0-9.]+) s");
    private static final int HOSTS = 2;
    private static final int PROCESSORS = 2;
    private static final int LINK_PORT = 2222;
    private static final int ROUND_TRIP_MILLIS = 40;
    private static final long BYTES_PER_SECOND = 100_000_000 / 8;

    private record Batch(String name, int files, int bytes, double seconds) {
        /// The longer of its transfers in one direction and its computing.
        double idealSeconds() {
            return Math.max((double) files * bytes / BYTES_PER_SECOND, files * seconds / (HOSTS * PROCESSORS));
        }
    }

    /// In seconds.
    private record Times(double ofBatch, double ofCommand) {}

    private static final List<Batch> BATCHES = List.of(
            new Batch("large", Size.of(32, 2), Size.of(20_000_000, 200_000), Size.of(1, 0)),
            new Batch("long", Size.of(40, 2), Size.of(20_000_000, 200_000), Size.of(10, 0)),
            new Batch("small", Size.of(1_000, 4), 100_000, 0));

    private final Path folder;
    private final Path machines;
    private final Path config;
    private final List<String> asUser;

    private TransferSpeed(Path folder, Path machines, long router) throws IOException {
        this.folder = folder;
        this.machines = machines;
        this.asUser = List.of(
                "nsenter",
                "--net=/proc/" + router + "/root/run/netns/user",
                SERVERS.resolve("as-machine.sh").toString(),
                machines.toString(),
                "user");
        this.config = Files.writeString(
                folder.resolve("ssh_config"),
                "Host gate\n HostName 127.0.0.1\n Port " + LINK_PORT + "\n"
                        + Files.readString(machines.resolve("ssh_config")));
    }

    /// Takes the names of batches, and `--alone` to leave GNU parallel out.
    public static void main(String[] arguments) throws Exception {
        List<String> words = List.of(arguments);
        List<Batch> named =
                BATCHES.stream().filter(each -> words.contains(each.name)).toList();
        try (TempFolder temporary = TempFolder.create()) {
            Path machines = temporary.path().resolve("machines");
            Process servers = ready(List.of(SERVERS.resolve("ssh.sh").toString(), machines.toString(), "" + HOSTS));
            try {
                long router = servers.children().findFirst().orElseThrow().pid();
                new TransferSpeed(temporary.path(), machines, router)
                        .measure(named.isEmpty() ? BATCHES : named, !words.contains("--alone"));
            } finally {
                servers.getOutputStream().close();
                servers.waitFor();
            }
        }
    }

    private static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }

    private static Process ready(List<String> command) throws IOException {
        Process process = builder(command).start();
        List<String> said = new ArrayList<>();
        if (process.inputReader().lines().peek(said::add).noneMatch("ready"::equals)) {
            throw new IllegalStateException(command.getFirst() + " has not started: " + String.join("\n", said));
        }
        return process;
    }

    private List<String> asUser(Object... words) {
        return Stream.concat(asUser.stream(), Stream.of(words).map(Object::toString))
                .toList();
    }

    private void measure(List<Batch> batches, boolean withParallel) throws Exception {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Process link = ready(asUser(
                java,
                "-cp",
                System.getProperty("java.class.path"),
                SlowLink.class.getName(),
                LINK_PORT,
                ROUND_TRIP_MILLIS,
                BYTES_PER_SECOND,
                "gate",
                22));
        try {
            fillCaches();
            Runs.describe();
            Figures.header(
                    "batch",
                    "files",
                    "KB each",
                    "s a call",
                    "ideal, s",
                    "batch / ideal",
                    "hypha run, s",
                    "parallel, s",
                    "hypha / parallel");
            for (Batch each : batches) {
                measure(each, withParallel);
            }
        } finally {
            link.destroy();
        }
    }

    /// A host gets its jars in the first run, and archives their classes in the second. After a build, the launcher
    /// also makes its own cache in the background, which would take a processor from the first batch.
    private void fillCaches() throws IOException, InterruptedException {
        Batch first = new Batch("first", HOSTS * PROCESSORS, 1, Size.of(1, 0));
        writeInputs(first);
        for (int run = 0; run < 2; run++) {
            var _ = runHypha(first);
            checkAndDeleteOutputs(first);
        }
        ProcessHandle.allProcesses()
                .filter(each -> each.info().commandLine().orElse("").contains("-XX:AOTCacheOutput="))
                .forEach(each -> each.onExit().join());
    }

    private void measure(Batch batch, boolean withParallel) throws Exception {
        writeInputs(batch);
        Runs<Times> runs = Runs.alternate(List.of(batch), this::timeHypha);
        double ours = runs.median(0, Times::ofCommand);
        double theirs = Double.NaN;
        if (withParallel) { // only once, as it needs minutes for small files
            theirs = Figures.seconds(() -> runParallel(batch));
            checkAndDeleteOutputs(batch);
        }
        double ideal = batch.idealSeconds();
        Figures.row(
                batch.name,
                batch.files,
                batch.bytes / 1000,
                Math.round(batch.seconds),
                ideal,
                runs.spread(0, times -> times.ofBatch / ideal),
                ours,
                theirs,
                ours / theirs);
        NodeFolder.deleteTree(folder.resolve(batch.name));
    }

    private Times timeHypha(Batch batch) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        double ofBatch = runHypha(batch);
        double ofCommand = (System.nanoTime() - begun) / 1e9;
        checkAndDeleteOutputs(batch);
        return new Times(ofBatch, ofCommand);
    }

    private List<String> inputsOf(Batch batch) {
        return IntStream.range(0, batch.files)
                .mapToObj(i -> batch.name + "/" + i)
                .toList();
    }

    private void writeInputs(Batch batch) throws IOException {
        Files.createDirectory(folder.resolve(batch.name));
        Random random = new Random(1);
        byte[] content = new byte[batch.bytes];
        for (String each : inputsOf(batch)) {
            random.nextBytes(content);
            Files.write(folder.resolve(each), content);
        }
    }

    private void checkAndDeleteOutputs(Batch batch) throws IOException {
        for (String each : inputsOf(batch)) {
            Path output = folder.resolve(each + ".out");
            Figures.check("the first wrong byte of " + output, -1L, Files.mismatch(folder.resolve(each), output));
            Files.delete(output);
        }
    }

    private static String work(Batch batch) {
        return (batch.seconds > 0 ? "sleep " + batch.seconds + "; " : "") + "cp {} {}.out";
    }

    /// Returns the time from its first spawn to its last output.
    private double runHypha(Batch batch) throws IOException, InterruptedException {
        String said = run(
                folder,
                asUser(
                        System.getProperty(
                                "hypha.bench.command", CHECKOUT.resolve("hypha").toString()),
                        "run",
                        "--ssh",
                        "host-1,host-2",
                        "--ssh-config",
                        config,
                        "--cpus",
                        PROCESSORS,
                        CHECKOUT.resolve("bench/src/main/programs/Copies.java"),
                        batch.name,
                        batch.seconds));
        Matcher time = BATCH_TIME.matcher(said);
        Figures.check(said, true, time.find());
        return Double.parseDouble(time.group(1));
    }

    /// Names the files without their folder, which the cleanup of one job would remove under another.
    private void runParallel(Batch batch) throws IOException, InterruptedException {
        String ssh =
                "ssh -F " + config + " -o ControlMaster=auto -o ControlPersist=5 -o ControlPath=" + machines + "/%h";
        Path list = Files.write(
                folder.resolve("inputs"),
                IntStream.range(0, batch.files).mapToObj(Integer::toString).toList());
        var _ = run(
                folder.resolve(batch.name),
                asUser(
                        "parallel",
                        "--will-cite",
                        "--ssh",
                        ssh,
                        "-S",
                        PROCESSORS + "/host-1," + PROCESSORS + "/host-2",
                        "--trc",
                        "{}.out",
                        work(batch),
                        "::::",
                        list));
    }

    private String run(Path directory, List<String> command) throws IOException, InterruptedException {
        Process process = builder(command)
                .directory(directory.toFile())
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        process.getOutputStream().close();
        int exitCode = process.waitFor();
        String said = Files.readString(folder.resolve("log"));
        Figures.check("the exit code after " + said, 0, exitCode);
        return said;
    }
}
