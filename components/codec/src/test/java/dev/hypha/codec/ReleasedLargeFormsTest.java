package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A release says by one of its ids that it reads large values in the fixed form, and then gets and sends them so.
class ReleasedLargeFormsTest {
    private static final String FIXTURE = "large-forms.txt";

    public record Point(int x) {}

    private static final List<Point> LARGE =
            IntStream.range(0, 200).mapToObj(Point::new).toList();
    private static final ForyCodec CODEC = new ForyCodec(CatalogueSet.of(Sample.catalogueOf(List.of(Point.class))));

    /// Writes the fixture into a folder: a line with the ids that a node offers, and one with a large value.
    public static void main(String[] arguments) throws IOException {
        Files.write(Path.of(arguments[0], FIXTURE), List.of(offer(), sentTo(offer())));
    }

    private static String offer() {
        return CODEC.fixedForms().stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static String sentTo(String offer) {
        Set<Long> ids = Stream.of(offer.split(" ")).map(Long::valueOf).collect(Collectors.toSet());
        return HexFormat.of().formatHex(Wire.bytes(CODEC.agreedWith(ids), LARGE));
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aLargeValueIsOfferedReadAndWrittenAsByARelease(Path fixture) throws IOException {
        List<String> released = Files.readAllLines(fixture);
        byte[] value = HexFormat.of().parseHex(released.getLast());

        assertEquals(FixedForms.LIST_MARK, value[0]);
        assertEquals(LARGE, Wire.value(CODEC, value));
        assertEquals(released, List.of(offer(), sentTo(released.getFirst())));
    }
}
