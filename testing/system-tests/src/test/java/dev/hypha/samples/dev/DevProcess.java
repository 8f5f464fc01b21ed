package dev.hypha.samples.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import dev.hypha.samples.workers.Program;
import dev.hypha.system.Commands;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.FutureTask;

/// `hypha dev` in a process of its own.
///
/// @param address as it was printed, with the token
record DevProcess(ChildJvm jvm, URI address) implements AutoCloseable {
    static final Path MODULES = Checkout.file("samples/src/main/resources/dev/hypha/samples/wasm");

    /// @param temporary its folder for temporary files
    static DevProcess start(Path temporary, String... options) throws IOException {
        List<String> command = Program.of(Dev.class).command(options);
        command.add(1, "-Djava.io.tmpdir=" + temporary);
        command.addAll(List.of("--port", "0"));
        ChildJvm jvm = ChildJvm.start(new ProcessBuilder(command).redirectErrorStream(true));
        return new DevProcess(jvm, URI.create(jvm.await("#token=").strip()));
    }

    /// The endpoint of a worker that runs.
    String peer() throws Exception {
        return new Curl(address)
                .get("/dev")
                .get("workers")
                .valueStream()
                .filter(worker -> worker.get("alive").asBoolean())
                .findFirst()
                .orElseThrow()
                .get("endpoint")
                .asText();
    }

    /// Defines a schedule `leap`, which runs on each 29 February.
    void defineSchedule() throws Exception {
        try (ClusterRuntime client = ClusterRuntime.builder()
                .cluster(DevCluster.NAME)
                .peers(peer())
                .connectTimeout(Duration.ofMinutes(2))
                .client()
                .start()) {
            Durable.of(client).schedule("leap", Cron.of("0 12 29 2 *", ZoneOffset.UTC), RefundsCalls.price(1));
        }
    }

    /// Runs a command of `hypha` against this cluster, and returns its output.
    String hypha(String... words) throws Exception {
        List<String> command = Commands.hypha(words);
        command.addAll(List.of("--cluster", DevCluster.NAME, "--peer", peer(), "--connect-timeout", "2m"));
        return output(new ProcessBuilder(command));
    }

    /// Runs a program that must succeed, and returns its output.
    static String output(ProcessBuilder program) throws Exception {
        Process running = program.start();
        try {
            FutureTask<String> out = reading(running.inputReader(UTF_8));
            String errors = reading(running.errorReader(UTF_8)).get();
            assertEquals(0, running.waitFor(), out.get() + errors);
            return out.get();
        } finally {
            running.destroy();
        }
    }

    /// Reads on another thread, because the time-out of a test cannot interrupt the reading of a pipe.
    private static FutureTask<String> reading(Reader reader) {
        FutureTask<String> text = new FutureTask<>(reader::readAllAsString);
        Thread.ofPlatform().daemon().start(text);
        return text;
    }

    @Override
    public void close() {
        jvm.terminate();
        jvm.process().onExit().join();
        System.out.println(jvm.output());
    }
}
