package dev.hypha.cli;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/// Runs a small cluster and the commands that people use first, so that the JVM sees what starts need.
///
/// The script `hypha` runs it in the background with `-XX:AOTCacheOutput`. The JVM then writes a cache of the classes
/// that were used here, with which later nodes and commands start sooner. It talks to nobody but itself, on loopback.
final class TrainingRun {
    private static final String CLUSTER = "hypha-training";
    private static final Duration LONGEST = Duration.ofMinutes(15);
    private static final Pattern READY = Pattern.compile("listens at (\\S+)");

    private final Path folder;

    private TrainingRun(Path folder) {
        this.folder = folder;
    }

    /// Runs everything once, and prints how each command ended. A cache is good even if some commands failed.
    ///
    /// @param arguments the classes of more programs to run
    /// @throws IOException if there is no place for temporary files
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Thread.ofPlatform().daemon().name("limit").start(TrainingRun::endIfItHangs);
        Path folder = Files.createTempDirectory("hypha-training");
        try {
            new TrainingRun(folder).run();
            new TrainingBatch().run(CLUSTER);
            for (String program : arguments) {
                run(program);
            }
        } finally {
            NodeFolder.deleteTree(folder);
        }
        System.exit(0);
    }

    private static void run(String program) {
        try {
            Class.forName(program).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
            System.out.println(program + ": done");
        } catch (ReflectiveOperationException e) {
            System.out.println(program + ": " + (e.getCause() == null ? e : e.getCause()));
        }
    }

    private static void endIfItHangs() {
        try {
            Thread.sleep(LONGEST);
            Runtime.getRuntime().halt(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() throws IOException {
        command("ca", "init", "--cluster", CLUSTER);
        command("ca", "issue", "worker", "--ip", "127.0.0.1");
        command("ca", "issue", "operator", "--client");
        command("cert", "status");
        command("run", "--help");
        node(List.of(), List.of());
        node(
                List.of("--directory", folder.resolve("worker").toString(), "--policy", policy()),
                List.of("--directory", folder.resolve("operator").toString()));
    }

    private String policy() throws IOException {
        Path file = folder.resolve("policy.yaml");
        try (Writer written = Files.newBufferedWriter(file)) {
            int unusedCode = execute(written, "policy", "starter", "--cluster", CLUSTER);
        }
        return file.toString();
    }

    /// Starts a node, asks it what operators ask, and drains it.
    private void node(List<String> forNode, List<String> forClients) {
        ReadyLine ready = new ReadyLine();
        List<String> start = new ArrayList<>(List.of("node", "--listen", "tcp://127.0.0.1:0"));
        if (forNode.isEmpty()) {
            start.addAll(List.of("--cluster", CLUSTER, "--name", "worker"));
        }
        start.addAll(forNode);
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        Thread.ofPlatform().name("node").start(() -> ended.complete(execute(ready, start.toArray(String[]::new))));
        Optional<String> endpoint = ready.endpoint
                .applyToEither(ended.thenApply(_ -> Optional.<String>empty()), found -> found)
                .join();
        if (endpoint.isEmpty()) {
            return;
        }
        for (List<String> words : List.of(
                List.of("node", "ls"),
                List.of("task", "ls"),
                List.of("fn", "ls"),
                List.of("top", "--once"),
                List.of("job", "ls"),
                List.of("node", "ls", "-o", "json"),
                List.of("node", "drain", "worker"))) {
            List<String> whole = new ArrayList<>(words);
            whole.addAll(List.of("--peer", endpoint.get()));
            if (forClients.isEmpty()) {
                whole.addAll(List.of("--cluster", CLUSTER));
            }
            whole.addAll(forClients);
            command(whole.toArray(String[]::new));
        }
        int unusedCode = ended.join();
    }

    private void command(String... words) {
        int code = execute(new PrintWriter(System.out, true, StandardCharsets.UTF_8), words);
        System.out.println(String.join(" ", words) + ": " + code);
    }

    private int execute(Writer out, String... words) {
        CommandLine commands = Main.commandLine(
                new Surroundings(InstantSource.system(), new SecureRandom(), _ -> Optional.empty(), folder, Map.of()),
                List.of(words));
        return commands.setOut(new PrintWriter(out, true)).execute(words);
    }

    /// Waits for the line that says where the node listens.
    private static final class ReadyLine extends Writer {
        private final StringBuilder said = new StringBuilder();
        private final CompletableFuture<Optional<String>> endpoint = new CompletableFuture<>();

        @Override
        public void write(char[] text, int offset, int length) {
            said.append(text, offset, length);
            Matcher ready = READY.matcher(said);
            if (ready.find()) {
                endpoint.complete(Optional.of(ready.group(1)));
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
