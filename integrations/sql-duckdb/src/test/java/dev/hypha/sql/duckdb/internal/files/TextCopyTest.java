package dev.hypha.sql.duckdb.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TextCopyTest {
    private final List<DataFile> files = IntStream.range(0, 40)
            .mapToObj(day -> new DataFile(Path.of(day + ".csv.gz"), 64 << 10, FileTime.fromMillis(0), ""))
            .toList();

    private List<Integer> sizesOfGroups(boolean isPaced) {
        return TextCopy.groups(files, ReadPath.AUTOMATIC, isPaced).stream()
                .map(List::size)
                .toList();
    }

    @Test
    void readingThatMayBeGivenUpBeginsWithSmallGroups() {
        assertEquals(List.of(2, 4, 8, 16, 10), sizesOfGroups(true));
        assertEquals(List.of(40), sizesOfGroups(false));
    }
}
