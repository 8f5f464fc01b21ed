package dev.hypha.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.Call;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// How a node that `hypha node` runs in a process of its own writes its log.
@Timeout(60)
@Tag("process")
class LogSetupTest {
    @TempDir
    private Path folder;

    /// What the command has printed itself.
    private String said = "";

    /// What runs on the node before it ends.
    private List<Call<String>> calls = List.of();

    private List<String> logOf(String configuration, Map<String, String> environment, String... options)
            throws Exception {
        Path file = Files.writeString(
                folder.resolve("node.yaml"), "listen: tcp://127.0.0.1:0\ninsecure: true\nnode: n1\n" + configuration);
        Path log = folder.resolve("log");
        ProcessBuilder command = JvmCommand.of(Main.class, "node", "--config", file.toString())
                .options(options)
                .builder()
                .redirectError(log.toFile());
        command.environment().putAll(environment);
        Process node = command.start();
        try (BufferedReader out = node.inputReader(StandardCharsets.UTF_8)) {
            said = String.valueOf(out.readLine());
            assertTrue(said.contains("node n1 of cluster hypha listens at "), () -> said + read(log));
            if (!calls.isEmpty()) {
                run(said.replaceFirst(".* listens at (\\S+) .*", "$1"));
            }
            node.toHandle().destroy(); // that of Process closes the streams
            said += "\n" + out.readAllAsString();
        } finally {
            node.destroyForcibly().waitFor();
        }
        return Files.readAllLines(log);
    }

    private void run(String endpoint) throws InterruptedException {
        try (ClusterRuntime client =
                ClusterRuntime.builder().client().peers(endpoint).start()) {
            for (Call<String> call : calls) {
                var unusedAnswer = client.spawn(call).join();
            }
        }
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Test
    void jsonIsAnObjectALine() throws Exception {
        List<String> lines = logOf("log: {format: json}\n", Map.of());
        Map<String, Object> warning = lines.stream()
                .map(LogSetupTest::parsed)
                .filter(line -> "WARN".equals(line.get("level")))
                .findFirst()
                .orElseThrow(() -> new AssertionError(lines.toString()));
        assertTrue(warning.get("formattedMessage").toString().startsWith("node n1 is insecure: "), warning::toString);
        assertFalse(warning.containsKey("message") || warning.containsKey("arguments"), warning::toString);
        assertTrue(warning.containsKey("timestamp") && warning.containsKey("mdc"), warning::toString);
        List<String> spoken = said.lines()
                .map(LogSetupTest::parsed)
                .peek(line -> assertEquals("INFO", line.get("level")))
                .map(line -> line.get("formattedMessage").toString())
                .toList();
        assertEquals(3, spoken.size(), said);
        assertTrue(spoken.get(1).startsWith("node n1 drains for up to "), said);
        assertTrue(spoken.get(2).startsWith("node n1 has left: "), said);
    }

    private static Map<String, Object> parsed(String line) {
        try {
            return JSON.std.mapFrom(line);
        } catch (IOException e) {
            throw new AssertionError(line, e);
        }
    }

    @Test
    void theEnvironmentGoesBeforeTheFileAndTextIsForPeople() throws Exception {
        List<String> lines = logOf("log: {format: json}\n", Map.of("HYPHA_LOG_FORMAT", "text"));
        String warning = lines.stream()
                .filter(line -> line.contains("is insecure"))
                .findFirst()
                .orElseThrow();
        assertTrue(warning.matches("\\d{4}-\\d\\d-\\d\\d .* WARN  ClusterRuntime - node n1 is insecure: .*"), warning);
        assertFalse(warning.contains("["), warning);
        assertTrue(said.startsWith("node n1 of cluster hypha listens at "), said);
        assertEquals(
                1, lines.stream().filter(line -> line.contains("is insecure")).count());
    }

    @Test
    void textSaysWhichCallLogged() throws Exception {
        calls = List.of(TalkCalls.say("pssst"), TalkCalls.say("pssst").named("orders-17.csv"));
        List<String> lines = logOf("", Map.of()).stream()
                .filter(line -> line.contains(" INFO  Talk - "))
                .map(line -> line.replaceFirst(".* - ", "").replaceFirst("say [^] ]+", "say ID"))
                .toList();
        assertEquals(
                List.of(
                        "said something [dev.hypha.cli.Talk.say ID]",
                        "said something [dev.hypha.cli.Talk.say ID orders-17.csv]"),
                lines);
    }

    @Test
    void aConfigurationOfLogbackGoesBeforeAllThat() throws Exception {
        Path mine = Files.writeString(folder.resolve("mine.xml"), """
                <configuration>
                  <appender name="mine" class="ch.qos.logback.core.ConsoleAppender">
                    <target>System.err</target>
                    <encoder><pattern>mine: %msg%n</pattern></encoder>
                  </appender>
                  <root level="warn"><appender-ref ref="mine" /></root>
                </configuration>
                """);
        List<String> lines = logOf("log: {format: json}\n", Map.of(), "-Dlogback.configurationFile=" + mine);
        assertTrue(lines.stream().allMatch(line -> line.startsWith("mine: ")), lines::toString);
        assertTrue(lines.stream().anyMatch(line -> line.contains("is insecure")), lines::toString);
    }
}
