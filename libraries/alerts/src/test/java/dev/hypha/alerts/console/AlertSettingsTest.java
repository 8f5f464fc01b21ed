package dev.hypha.alerts.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.alerts.internal.watch.Metric;
import dev.hypha.alerts.internal.watch.Threshold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertSettingsTest {
    @Test
    void aFileChangesRulesAndNamesReceiversAndAStore(@TempDir Path folder) throws IOException {
        AlertSettings settings = AlertSettings.load(Files.writeString(folder.resolve("a.yaml"), """
                period: 5s
                notify: {node-down: 0s, task-stuck: never, node-draining: 30m, calls: no}
                thresholds:
                  - {name: slow-checkout, metric: duration, function: Shop.*, above: 1500ms, for: 2m}
                  - {name: full, metric: heap, above: 85%, severity: failing}
                receivers:
                  - {webhook: 'https://chat.example.org/hooks/SECRET', severity: slow}
                store: {path: state}
                """));
        settings.openStore().close();

        assertEquals(Duration.ZERO, settings.rules().findings().get("node-down"));
        assertEquals(Duration.ofMinutes(30), settings.rules().findings().get("node-draining"));
        assertFalse(settings.rules().findings().containsKey("task-stuck")
                || settings.rules().learned().contains(Metric.CALLS));
        assertEquals(
                List.of(1.5, 0.85),
                settings.rules().thresholds().stream().map(Threshold::limit).toList());
        assertFalse(settings.toString().contains("SECRET"));
        assertTrue(Files.isDirectory(folder.resolve("state")));
    }

    @Test
    void aFileOfCommentsHasTheDefaults() {
        assertEquals(
                AlertSettings.DEFAULT.rules(),
                AlertSettings.parse("# nothing yet\n").rules());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            perod: 5s                                                        | perod
            period: 5m                                                       | period must be from
            notify: {node-dwn: 5s}                                           | notify.node-dwn
            notify: {node-down: soon}                                        | notify.node-down must be a duration
            thresholds: [{name: a, metric: speed, above: 1}]                 | metric must be one of
            thresholds: [{name: a, metric: heap, above: 85}]                 | must be a share
            thresholds: [{name: a, metric: duration, above: 2}]              | must be a duration
            thresholds: [{name: a, metric: queue}]                           | above or below must be set
            thresholds: [{name: a, metric: queue, function: f, above: 1}]    | function cannot be set
            receivers: [{webhook: 'http://example.org/SECRET'}]              | unencrypted
            receivers: [{webhook: 'example.org/SECRET'}]                     | must be an address
            receivers: [{webhook: 'https://example.org', token-file: gone}]  | token-file cannot be read
            receivers: ['https://example.org/SECRET']                        | receivers[0] must have keys
            receivers: [{webhook: 'https://a_b/SECRET'}]                     | in its host
            receivers: [{webhook: 'https://a:SECRET@b'}]                     | as username and password-file
            receivers: [{webhook: 'https://a', username: b}]                 | must be set together
            receivers: [{webhook: 'https://a', trust-file: pom.xml}]         | cannot be used
            store: {type: tape}                                              | store.type
            store: {type: file}                                              | store.path is missing
            """)
    void aMistakeIsNamedWithoutSecrets(String text, String problem) {
        String message = assertThrows(IllegalArgumentException.class, () -> AlertSettings.parse(text))
                .getMessage();

        assertTrue(
                message.startsWith("HYP-ALERT-002") && message.contains(problem) && !message.contains("SECRET"),
                message);
    }
}
