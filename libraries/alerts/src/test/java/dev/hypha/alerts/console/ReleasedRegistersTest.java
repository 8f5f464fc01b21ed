package dev.hypha.alerts.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.alerts.Silence;
import dev.hypha.alerts.internal.AlertJson;
import dev.hypha.alerts.internal.send.Deliveries;
import dev.hypha.alerts.internal.send.Receiver;
import dev.hypha.alerts.internal.watch.Reports;
import dev.hypha.alerts.internal.watch.Rules;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Registers;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A console shares the registers and the lock of one of a release, so no alert is sent twice during an upgrade.
@Timeout(120)
class ReleasedRegistersTest {
    private static final String FIXTURE = "registers.json";
    private static final Map<String, String> SENT = Map.of("a1/webhook", "open-slow");
    private static final Silence SILENCE = new Silence(
            "s1",
            "ada",
            "planned",
            Instant.EPOCH,
            Instant.parse("2200-01-01T00:00:00Z"),
            Optional.of("a"),
            Optional.of("b"),
            Optional.of("c"),
            Optional.of("d"));

    private final Silences silences = new Silences();
    private final Deliveries deliveries = new Deliveries();

    /// What a console has left, with the id that it gave to its alert.
    record Left(String lock, String id, Map<String, String> registers) {}

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        ReleasedRegistersTest first = new ReleasedRegistersTest();
        first.silences.merge(SILENCE);
        first.deliveries.merge(SENT);
        Files.write(Path.of(arguments[0], FIXTURE), AlertJson.bytes(first.join(Map.of())));
    }

    /// Joins a cluster that has some registers, and finds a slow function. Nothing is sent.
    private Left join(Map<String, String> before) throws Exception {
        Reports reports = new Reports(Rules.DEFAULT);
        reports.run(60, 100, 0);
        reports.run(6, 500, 0);
        List<Receiver> receivers = AlertSettings.parse("receivers: [{webhook: 'http://127.0.0.1:1/alerts'}]")
                .receivers();
        try (ClusterRuntime node = ClusterRuntime.builder()
                        .node("a")
                        .listen("tcp://127.0.0.1:0")
                        .coordination(Map.of("algorithm", "single", "members", "a"))
                        .start();
                OtherConsoles others = new OtherConsoles(node, receivers, silences, deliveries)) {
            Coordination coordination = Coordination.of(node).within(Duration.ofMinutes(1));
            Registers<String> registers = coordination.registers("alerts", String.class);
            for (Map.Entry<String, String> each : before.entrySet()) {
                registers.put(each.getKey(), each.getValue());
            }
            Await.until(() -> {
                others.look(Set.of());
                return !coordination.locks().isEmpty();
            });
            String id = others.idFor(reports.watch.incidents().getFirst().main(), _ -> false);
            Map<String, String> after = new TreeMap<>();
            registers.list("").all().forEach((key, register) -> after.put(key, register.value()));
            return new Left(coordination.locks().getFirst().name(), id, after);
        }
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void itLearnsAllAndChangesNothing(Path fixture) throws Exception {
        Left released = AlertJson.MAPPER.readValue(fixture.toFile(), Left.class);

        assertEquals(released, join(released.registers()));
        assertEquals(List.of(SILENCE), silences.all());
        assertEquals(SENT, deliveries.all());
    }
}
