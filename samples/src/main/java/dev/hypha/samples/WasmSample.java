package dev.hypha.samples;

import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.samples.workers.DeployableWorkers;
import dev.hypha.units.DeployKey;
import dev.hypha.units.Units;
import dev.hypha.wasm.Wasm;
import dev.hypha.wasm.WasmFunction;
import dev.hypha.wasm.WasmOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Uploads the same function in four languages to running workers, and stops an endless loop. Look at [#run], and at
/// the sources of the modules in `samples/src/main/wasm`.
public final class WasmSample {
    private static final List<String> LANGUAGES = List.of("c", "rust", "assemblyscript", "wat");
    private static final String TEXT = "Grüße from  a\tguest\n".repeat(250);

    private WasmSample() {}

    /// Runs the sample, and exits with 1 if a result is wrong.
    ///
    /// @param arguments none
    public static void main(String[] arguments) throws IOException, InterruptedException {
        DeployKey key = DeployKey.generate();
        boolean isRight;
        try (DeployableWorkers workers = DeployableWorkers.start("wasm", key)) {
            isRight = run(workers.client(), key);
        }
        System.out.println(isRight ? "RIGHT: all languages agree with Java, and the loop was stopped" : "WRONG");
        System.exit(isRight ? 0 : 1);
    }

    private static boolean run(DistributedRuntime cluster, DeployKey key) throws IOException, InterruptedException {
        int expected = TEXT.split("\\s+", -1).length - 1;
        List<NodeId> workers = cluster.nodes().stream()
                .filter(NodeInfo::runsCalls)
                .map(NodeInfo::id)
                .toList();
        boolean isRight = true;
        for (String language : LANGUAGES) {
            deploy(Units.of(cluster), language, key);
            WasmFunction<String, Integer> count = Wasm.function(language, "count", String.class, Integer.class);
            Map<NodeId, Integer> words = new TreeMap<>();
            for (NodeId worker : workers) {
                words.put(
                        worker,
                        cluster.spawn(count.call(TEXT).on(Placement.onNode(worker)))
                                .join());
            }
            System.out.printf("%-14s counts %s words; Java %d%n", language, words, expected);
            isRight &= words.values().stream().allMatch(each -> each == expected);
        }

        Outcome<String> spin = cluster.spawn(Wasm.text("c", "spin").call("").within(Duration.ofMillis(200)))
                .outcome();
        if (spin instanceof Outcome.Failed(var _, Failure.TimedOut late)) {
            System.out.println("an endless loop: " + late.message());
            // A removal waits for running calls, so it shows that the loop has really ended.
            Units.of(cluster).remove("c", key, Duration.ofSeconds(20));
            return isRight;
        }
        System.out.println("an endless loop has ended as " + spin);
        return false;
    }

    private static void deploy(Units units, String language, DeployKey key) throws IOException, InterruptedException {
        Path file = Files.createTempFile("words", ".wasm");
        try (InputStream module = WasmSample.class.getResourceAsStream("wasm/words-" + language + ".wasm")) {
            Files.copy(module, file, StandardCopyOption.REPLACE_EXISTING);
            units.deploy(WasmOptions.DEFAULT.idempotent("count").deploying(language + ":1", file), key);
            units.activate(language + ":1", key);
        } finally {
            Files.delete(file);
        }
    }
}
