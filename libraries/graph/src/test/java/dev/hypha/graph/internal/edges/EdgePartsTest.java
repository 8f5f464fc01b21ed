package dev.hypha.graph.internal.edges;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.graph.EdgeListSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EdgePartsTest {
    @Test
    void aPartWithOtherColumnsGetsAWarningAndAnEmptyOneDoesNot(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("part-0"), "source,target\n");
        Files.writeString(folder.resolve("part-1"), "source,target\n1,2\n");
        assertEquals(List.of(), SourceWarnings.of(EdgeListSource.of(folder)));
        Files.writeString(folder.resolve("vertices"), "id,age\n1,40\n");
        assertHas(SourceWarnings.of(EdgeListSource.of(folder)).toString(), "vertices has the columns [age, id]");
    }
}
