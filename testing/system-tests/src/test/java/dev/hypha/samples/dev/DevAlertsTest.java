package dev.hypha.samples.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.system.SampleJvms;
import dev.hypha.testkit.internal.Installed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A slow function in `hypha dev` under its load, with the default settings of alerts.
@Timeout(600)
@Tag("long")
@ExtendWith(SampleJvms.class)
class DevAlertsTest {
    private static final Path SCRIPTS = Path.of("src", "test", "browser");

    @Test
    void oneAlertNamesTheSlowFunctionAndItsWorker(@TempDir Path temporary) throws Exception {
        try (DevProcess dev = DevProcess.start(temporary)) {
            Curl curl = new Curl(dev.address());
            curl.await("/alerts", it -> it.get("series").asInt() >= 20);

            curl.post("/dev/workers/worker-2/slow?factor=5");
            Instant slowed = Instant.now();
            JsonNode all =
                    curl.await("/alerts", it -> it.findValuesAsText("rule").contains("duration"));
            System.out.println("the alert came after "
                    + Duration.between(slowed, Instant.now()).toSeconds() + " s");

            JsonNode alert = all.at("/alerts/0");
            assertEquals(1, all.get("total").asInt(), all::toString);
            assertEquals("worker-2", alert.get("node").asText());
            assertEquals(Shop.class.getName() + ".charge", alert.get("function").asText());
            String task = alert.get("tasks").asText().split(" ", -1)[0];
            assertEquals(alert.get("function"), curl.get("/tasks/" + task).get("function"));
            assertTrue(curl.get("/alerts/" + alert.get("id").asText())
                            .get("points")
                            .size()
                    >= 3);
            inBrowser(dev);
        }
    }

    private static void inBrowser(DevProcess dev) throws Exception {
        Optional<Path> chromium = Installed.program("chromium");
        assumeTrue(chromium.isPresent() && Files.exists(SCRIPTS.resolve("node_modules")), "the rest needs Chromium");
        ProcessBuilder node =
                new ProcessBuilder("node", SCRIPTS.resolve("alerts.mjs").toString());
        node.environment()
                .putAll(Map.of(
                        "CONSOLE",
                        dev.address().toString(),
                        "CHROMIUM",
                        chromium.orElseThrow().toString()));
        System.out.print(DevProcess.output(node));
    }
}
