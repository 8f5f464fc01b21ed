package dev.hypha.alerts.internal.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.alerts.Alert;
import dev.hypha.alerts.Silence;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.KeyedFinding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class WatchTest {
    private final Reports reports = new Reports(Rules.DEFAULT);

    private static KeyedFinding finding(String rule, String node, long count) {
        return new KeyedFinding(
                rule,
                node,
                Optional.of(node).filter(it -> !it.isEmpty()).map(NodeId::new),
                Optional.of(Reports.FUNCTION).filter(_ -> node.isEmpty()),
                count,
                new Finding(Finding.Severity.FAILING, node + " " + rule, "", ""));
    }

    private static Silence silence(Optional<String> node, Optional<String> function) {
        return new Silence(
                "s",
                "ada",
                "",
                Reports.START,
                Reports.START.plusSeconds(600),
                Optional.empty(),
                node,
                function,
                Optional.empty());
    }

    @Test
    void aNodeThatDiffersFromItsPeersIsFoundWithoutAnyPast() throws Exception {
        Alert alert = reports.run(6, 500, 0).getFirst();

        assertEquals("Shop.charge is slow on worker-2", alert.title());
        assertEquals(0.5, alert.actual().orElseThrow(), 1e-6);
        assertEquals(0.1, alert.expected().orElseThrow(), 1e-6);
        assertEquals("1-1 1-2", alert.tasks());
    }

    @Test
    void aSlowerMachineIsReportedOnceAndAgainWhenItGetsWorse() throws Exception {
        assertEquals(
                List.of(Alert.State.ENDED),
                reports.run(700, 400, 0).stream().map(Alert::state).toList());
        assertEquals(2, reports.run(4, 2000, 0).size());
    }

    @Test
    void aFindingNotifiesOnlyIfItsRuleDoesAndItLasts() throws Exception {
        reports.findings = List.of(
                finding("node-draining", "worker-1", 1),
                finding("node-down", "worker-4", 1),
                finding("function-fails", "", 1));
        assertEquals(List.of(), reports.run(4, 100, 1));
        assertEquals(
                List.of("node-down"),
                reports.run(100, 100, 1).stream().map(Alert::rule).toList());
    }

    @Test
    void failuresNeedAShareOrOnOlderNodesANumber() throws Exception {
        reports.findings = List.of(finding("function-fails", "", 50));
        assertEquals(List.of(), reports.run(10, 100, 0));

        reports.hasOlderNodes = true;
        assertEquals(Optional.empty(), reports.run(3, 100, 0).getFirst().node());
        assertEquals(Optional.of("worker-2"), reports.run(3, 100, 50).getFirst().node());
    }

    @Test
    void aThresholdMustBePassedForItsTime() throws Exception {
        Threshold limit = new Threshold(
                "slow",
                Metric.DURATION,
                Optional.of("*-2"),
                Optional.of("Shop.*"),
                0.1,
                true,
                Duration.ofMinutes(1),
                Finding.Severity.FAILING);
        Reports watched = new Reports(new Rules(Duration.ofSeconds(10), Map.of(), Set.of(), List.of(limit)));

        watched.run(20, 100, 0);
        assertEquals(List.of(), watched.run(6, 120, 0));
        assertEquals(
                "Its calls take 120 ms; the limit is 100 ms.",
                watched.run(1, 120, 0).getFirst().reason());
    }

    @Test
    void aSilenceCoversOnlyWhatItNamesAndOnlyUntilItsEnd() throws Exception {
        reports.run(6, 500, 0);
        Function<Silence, Optional<String>> author = silence -> {
            reports.watch.silence(List.of(silence), reports.now);
            return reports.watch.incidents().getFirst().silencedBy();
        };

        assertEquals(Optional.of("ada"), author.apply(silence(Optional.of("worker-2"), Optional.of("*charge"))));
        assertEquals(Optional.empty(), author.apply(silence(Optional.of("worker-2"), Optional.of("Shop.ship"))));
        assertEquals(Optional.empty(), author.apply(silence(Optional.of("worker"), Optional.empty())));
        reports.run(60, 500, 0);
        assertEquals(Optional.empty(), author.apply(silence(Optional.of("worker-2"), Optional.empty())));
    }

    @Test
    void thePlotOfALongAlertKeepsItsStartAndStaysSmall() throws Exception {
        reports.run(100, 100, 0);
        reports.run(280, 500, 0);

        List<AlertPoint> points = reports.watch.incidents().getFirst().points();
        assertTrue(points.size() <= 160, () -> points.size() + " points");
        assertEquals(0.1, points.getFirst().value(), 1e-6);
        assertEquals(reports.now, points.getLast().at());
        assertTrue(points.getLast().high() < 0.2);
    }
}
