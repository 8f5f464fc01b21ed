package dev.hypha.samples.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.Tokens;
import dev.hypha.coordination.Condition;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.host.MemoryLedger;
import dev.hypha.testkit.internal.Installed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The console of a cluster that has a member of a ledger.
@Timeout(300)
@Tag("process")
class LedgerScreenTest {
    private static final Path SCRIPTS = Path.of("src", "test", "browser");
    private static final String TOKEN = Tokens.random();

    @AutoClose
    private final MemoryLedger all = MemoryLedger.found(
            "partners",
            List.of("acme", "globex", "initech", "umbrella"),
            List.of(SpaceRules.approvedBy("releases", 3)));

    @AutoClose
    private final ClusterRuntime node = ClusterRuntime.builder()
            .label("ledger", "partners")
            .listen("tcp://127.0.0.1:0")
            .start();

    private Console console() {
        return Console.builder(node)
                .token("ada", TOKEN)
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .start();
    }

    private static URI addressOf(Console console) {
        return console.address().resolve("#token=" + TOKEN);
    }

    @BeforeEach
    void propose() throws InterruptedException {
        all.serve("acme", node);
        Ledger globex = all.member("globex");
        globex.propose(
                List.of(globex.registers("releases", String.class).putting("v7", "<b>new</b>", Condition.absent())));
    }

    @Test
    void routeListsMembersAndOpenProposals() throws Exception {
        try (Console console = console()) {
            JsonNode ledger = new Curl(addressOf(console))
                    .await("/ledgers", it -> it.at("/ledgers/0/proposals").size() == 1)
                    .at("/ledgers/0");
            assertEquals(List.of("1", "1", "1", "1"), ledger.findValuesAsText("weight"));
            assertEquals("globex", ledger.at("/proposals/0/author").asText());
        }
    }

    @Test
    @Tag("long")
    void screenShowsThem() throws Exception {
        Optional<Path> chromium = Installed.program("chromium");
        assumeTrue(chromium.isPresent() && Files.exists(SCRIPTS.resolve("node_modules")), "it needs Chromium");
        try (Console console = console()) {
            ProcessBuilder script =
                    new ProcessBuilder("node", SCRIPTS.resolve("ledger.mjs").toString());
            script.environment()
                    .putAll(Map.of(
                            "CONSOLE",
                            addressOf(console).toString(),
                            "CHROMIUM",
                            chromium.orElseThrow().toString()));
            System.out.print(DevProcess.output(script));
        }
    }
}
