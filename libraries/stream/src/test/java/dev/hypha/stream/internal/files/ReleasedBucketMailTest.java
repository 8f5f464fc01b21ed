package dev.hypha.stream.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The readers of a bucket tell each other of objects that have gone as those of a release do.
class ReleasedBucketMailTest {
    private static final String FIXTURE = "bucket-mail.hex";
    private static final StoredObject LISTED = new StoredObject(new ObjectPath("shop", "in/new"), 300, "e2");
    private static final List<ObjectMark> GONE = Stream.of(
                    ObjectMark.Stage.READING, ObjectMark.Stage.IN_LINE, ObjectMark.Stage.RECENT, ObjectMark.Stage.DONE)
            .map(stage -> ObjectMark.atStart(new StoredObject(new ObjectPath("shop", "in/" + stage), 200, "e1"))
                    .at(150, 0xF000_0001L, stage)
                    .goneSince(500_000))
            .toList();
    private static final List<BucketMail> MAIL = List.of(
            new BucketMail(List.of(LISTED), true, GONE, false, Set.of()),
            new BucketMail(List.of(), false, List.of(), true, Set.of()));

    /// Writes the fixture into a folder, with one mail in each line.
    public static void main(String[] arguments) throws IOException {
        Files.write(Path.of(arguments[0], FIXTURE), written());
    }

    private static List<String> written() {
        return MAIL.stream()
                .map(each -> HexFormat.of().formatHex(each.bytes("shop")))
                .toList();
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void mailIsReadAndWrittenAsByARelease(Path fixture) throws IOException {
        List<String> released = Files.readAllLines(fixture);

        assertEquals(
                MAIL,
                released.stream()
                        .map(HexFormat.of()::parseHex)
                        .map(BucketMail::read)
                        .toList());
        assertEquals(released, written());
    }
}
