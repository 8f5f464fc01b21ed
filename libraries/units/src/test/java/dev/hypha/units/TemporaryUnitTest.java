package dev.hypha.units;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.testkit.internal.Await;
import dev.hypha.units.internal.KeyFile;
import dev.hypha.units.internal.TemporaryUnit;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The code of `hypha run`. The tests of `distribution` have its output, and its end after a kill.
class TemporaryUnitTest implements TemporaryUnit.Listener {
    private final List<String> news = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    @Override
    public void printed(NodeId worker, OutputBuffer.Printed output) {}

    @Override
    public void loaded(NodeId worker, String defaults) {
        news.add("loaded on " + worker);
    }

    @Override
    public void refused(NodeId worker, String why) {
        news.add(why);
    }

    private TemporaryUnit unit(Nodes nodes, DeployKey key) {
        key.write(folder.resolve("key"));
        return new TemporaryUnit(
                nodes.cluster().client(), List.of(ShopBuild.of("1")), KeyFile.read(folder.resolve("key")), this);
    }

    @Test
    void aWorkerThatRestartsGetsItAgainAndNothingIsStored() throws Exception {
        try (Nodes nodes = Nodes.start(2, folder)) {
            try (TemporaryUnit unit = unit(nodes, nodes.key())) {
                assertTrue(unit.start());
                nodes.restart("node-2");
                Await.until(() -> Collections.frequency(news, "loaded on node-2") == 2);

                assertEquals("1", nodes.version("node-2", unit.version()));
                assertEquals(Map.of(), nodes.units().signers());
            }
            Await.value(() -> nodes.units().list().copies(), List::isEmpty);
        }
    }

    @Test
    void aUnitThatWasEndedStaysAwayWhileItsProgramRuns() throws Exception {
        try (Nodes nodes = Nodes.start(2, folder);
                TemporaryUnit unit = unit(nodes, nodes.key())) {
            assertTrue(unit.start());

            assertEquals(
                    2,
                    nodes.units().end(unit.version().replace(":1", "")).nodes().size());

            Await.until(() -> news.stream().anyMatch(each -> each.contains("was ended by")));
            Await.value(() -> nodes.units().list().copies(), List::isEmpty);
            assertHas(
                    assertThrows(UnitException.class, () -> nodes.units().end(unit.version()))
                            .getMessage(),
                    "HYP-UNIT-001 no worker has the temporary unit");
            assertEquals(
                    2, news.stream().filter(each -> each.startsWith("loaded")).count());
        }
    }

    @Test
    void aKeyThatIsNotTrustedIsRefused() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder);
                TemporaryUnit unit = unit(nodes, DeployKey.generate())) {
            assertFalse(unit.start());
            assertHas(news, "HYP-UNIT-004", "is not trusted");
            assertEquals(List.of(), nodes.files("node-1"));
        }
    }
}
