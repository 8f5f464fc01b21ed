package dev.hypha.graph.internal.edges;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.graph.EdgeListSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PairRangesTest {
    @Test
    void theRangesHaveEachEdgeOfTheFileOnce(@TempDir Path folder) throws IOException {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String end = List.of("\n", "\r\n", "\r").get(random.nextInt(3));
            String gap = List.of(" ", "\t", ",", ";").get(random.nextInt(4));
            StringBuilder text = new StringBuilder(List.of("", "\uFEFF", "# 1 2" + end + end, "from" + gap + "to" + end)
                    .get(random.nextInt(4)));
            List<String> written = new ArrayList<>();
            for (int left = random.nextInt(40); left >= 0; left--) {
                written.add(random.nextInt(2_000) + gap + random.nextInt(20));
                text.append(written.getLast()).append(left == 0 && random.nextBoolean() ? "" : end);
            }
            EdgeReader reader = EdgeReader.of(EdgeListSource.of(Files.writeString(folder.resolve("edges"), text)));
            List<String> read = new ArrayList<>();
            int ranges = 1 + random.nextInt(8);
            for (int range = 0; range < ranges; range++) {
                assertTrue(
                        PairRanges.scan(reader, range, ranges, (from, to, _) -> read.add(from + gap + to)),
                        text::toString);
            }
            assertEquals(written, read, "seed " + seed);
        }
    }
}
