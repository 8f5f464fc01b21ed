package dev.hypha.graph.internal.engine;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;

import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.internal.edges.SourceWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EdgeDoubtsTest {
    @Test
    void rowsThatMayBeLostOrNoEdgesAreNamed(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("edges"), "label,source,target\n#ff0000,1,2\n\"Best of,2,3\n12\",3,4\nTotal,6,9\n");

        assertHas(
                SourceWarnings.of(EdgeListSource.of(file)),
                "such as line 2",
                "line 3 has a cell in quotes",
                "totals in line 5");
    }
}
