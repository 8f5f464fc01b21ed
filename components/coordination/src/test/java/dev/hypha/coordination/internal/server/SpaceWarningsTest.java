package dev.hypha.coordination.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.coordination.internal.state.RegisterTable;
import dev.hypha.coordination.internal.state.Result;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpaceWarningsTest {
    @Test
    void spaceIsNamedOnceEachTimeItFillsUp() {
        SpaceWarnings warnings = new SpaceWarnings();
        assertEquals(
                List.of(0, 1, 0, 0, 0, 0, 1),
                Stream.of(79, 81, 99, 75, 85, 60, 81)
                        .map(percent -> new Result.Size("shop", 1, RegisterTable.SPACE_BYTES_MAX * percent / 100))
                        .map(size -> warnings.look(List.of(size)).size())
                        .toList());
    }
}
