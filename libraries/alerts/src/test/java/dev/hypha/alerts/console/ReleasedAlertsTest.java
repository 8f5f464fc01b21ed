package dev.hypha.alerts.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.alerts.Silence;
import dev.hypha.alerts.internal.watch.Reports;
import dev.hypha.alerts.internal.watch.Rules;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What a console has stored stays readable. [#main] writes the fixture.
class ReleasedAlertsTest {

    private static AlertStore storeIn(Path folder) {
        return new AlertStore(AlertSettings.DEFAULT.orInFolder(folder), "shop");
    }

    public static void main(String[] arguments) throws InterruptedException {
        Reports reports = new Reports(Rules.DEFAULT);
        try (AlertStore store = storeIn(Path.of(arguments[0]))) {
            store.load(reports.watch);
            reports.run(60, 100, 0);
            reports.run(6, 500, 0);
            Silence silence = new Silence(
                    "s1",
                    "ada",
                    "planned",
                    Reports.START,
                    reports.now,
                    Optional.empty(),
                    Optional.of("worker-*"),
                    Optional.empty(),
                    Optional.empty());
            store.save(new AlertStore.State(
                    reports.watch.incidents(), List.of(silence), Map.of("a1/webhook", "open-slow")));
            store.saveSamples(reports.watch);
        }
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("alerts.zip");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aStoredAlertGoesOnWithItsSamples(Path fixture, @TempDir Path folder) throws Exception {
        Fixtures.unpack(fixture, folder);
        Reports reports = new Reports(Rules.DEFAULT);
        reports.now = Reports.START.plusSeconds(700);
        try (AlertStore store = storeIn(folder)) {
            AlertStore.State state = store.load(reports.watch).orElseThrow();
            reports.watch.restore(state.alerts(), reports.now);

            assertEquals(17, reports.watch.seriesCount());
            assertEquals("planned", state.silences().getFirst().comment());
            assertEquals(Map.of("a1/webhook", "open-slow"), state.deliveries());
            assertEquals(
                    List.of("a1 OPEN 0.1"),
                    reports.run(20, 500, 0).stream()
                            .map(it -> it.id() + " " + it.state() + " "
                                    + it.expected().orElseThrow().floatValue())
                            .toList());
        }
    }

    @Test
    void theAlertsOfALaterVersionAreNotReplaced(@TempDir Path folder) {
        CheckpointKey key = new CheckpointKey("alerts/shop", 0, "alerts");
        ByteBuffer later = ByteBuffer.wrap("{\"version\": 2}".getBytes(UTF_8));
        try (CheckpointStore files = AlertSettings.DEFAULT.orInFolder(folder).openStore();
                AlertStore store = storeIn(folder)) {
            files.save(key, later);

            assertEquals(Optional.empty(), store.load(new Reports(Rules.DEFAULT).watch));
            assertFalse(store.save(new AlertStore.State(List.of(), List.of(), Map.of())));
            assertEquals(Optional.of(later), files.load(key));
            assertTrue(store.problem().orElseThrow().contains("version 2"));
        }
    }
}
