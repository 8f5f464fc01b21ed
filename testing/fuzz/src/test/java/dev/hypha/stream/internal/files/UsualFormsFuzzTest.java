package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.files.BothWays.Tree;
import dev.hypha.stream.internal.files.values.JsonEvents;
import dev.hypha.text.TextFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/// Tests that the quick ways of reading JSON and CSV give the events and the errors of the general ones.
///
/// As a test it replays the stored inputs; with `JAZZER_FUZZ=1` it looks for new ones.
@Tag("large")
class UsualFormsFuzzTest {
    private static final JsonEvents<Tree<Long>> JSON =
            new JsonEvents<>(DataType.of(Tree.class, DataType.of(Long.class)), EventFormat.DEFAULT);

    @FuzzTest(maxDuration = "1m")
    @Timeout(120)
    void json(byte[] line) {
        new BothWays().json(JSON, line);
    }

    @FuzzTest(maxDuration = "1m")
    @Timeout(120)
    void csv(byte[] rows) {
        new BothWays()
                .csv(
                        TextFormat.OPEN,
                        "page,user,at,millis,rate,other,sum",
                        Stream.of(new String(rows, ISO_8859_1).split("\\|", -1))
                                .map(row -> row.getBytes(ISO_8859_1))
                                .toList());
    }
}
