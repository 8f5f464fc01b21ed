package dev.hypha.sql.duckdb.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts.Trait;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.sql.internal.Values;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What a worker of a release says about its files keeps its meaning, and such a node can read today's facts.
class ReleasedFactsTest {
    private static final String FIXTURE = "facts.properties";
    private static final ForyCodec CODEC = new ForyCodec(CatalogueSet.find(ReleasedFactsTest.class.getClassLoader()));
    private static final TableColumn PRICE = new TableColumn("Price", "DOUBLE", true, true, Map.of(";", ","));

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws IOException {
        NodeId node = new NodeId("worker-1");
        var listing = new FileFunctions.Listing(
                Map.of("sales", true),
                Map.of(),
                Map.of(),
                List.of(node),
                Map.of(),
                true,
                Map.of("sales", "s3://shop/sales"),
                true,
                true);
        var description = new FileFunctions.Description(
                List.of(PRICE), List.of(), Optional.empty(), List.of(7L), facts().bytes(), true, false);
        Files.write(
                Path.of(arguments[0], FIXTURE), List.of("listing=" + hex(listing), "description=" + hex(description)));
    }

    private static String hex(Object result) {
        WireWriter out = new WireWriter(CODEC, ByteBuffer.allocate(1 << 16));
        out.writeValue(result);
        return HexFormat.of().formatHex(out.buffer().array(), 0, out.buffer().position());
    }

    private static <T> T read(Path fixture, String name, Class<T> type) throws IOException {
        Properties all = new Properties();
        all.load(new StringReader(Files.readString(fixture)));
        return type.cast(
                new WireReader(CODEC, ByteBuffer.wrap(HexFormat.of().parseHex(all.getProperty(name)))).readValue());
    }

    /// Kinds and traits are named one by one, because a release has only those of its time.
    private static TableFacts facts() {
        var chosen = new ColumnFacts.Signs(
                List.of("1.250", "", "0,5"), ';', Optional.of(','), Optional.of('.'), true, Optional.of(false));
        var open = new ColumnFacts.Signs(List.of(), ',', Optional.empty(), Optional.empty(), false, Optional.empty());
        var counts = new ColumnFacts.Counts(1, 2, 3, 1L << 40);
        Stream<ColumnFacts> kinds = Stream.of(
                        Kind.NOTHING,
                        Kind.BOOLEAN,
                        Kind.LONG,
                        Kind.HUGE,
                        Kind.NUMBER,
                        Kind.DATE,
                        Kind.TIME,
                        Kind.NESTED,
                        Kind.TEXT)
                .map(kind -> new ColumnFacts("a.csv", kind.name(), "", kind.bit(), Map.of(), open, counts));
        Stream<ColumnFacts> traits = Stream.of(
                        Trait.NUMBER,
                        Trait.TIME,
                        Trait.BOOLEAN,
                        Trait.NESTED,
                        Trait.CODE,
                        Trait.QUOTED_DIGITS,
                        Trait.WORD,
                        Trait.MINUS,
                        Trait.PLUS,
                        Trait.SHORT_PLUS,
                        Trait.FRACTION,
                        Trait.LARGE,
                        Trait.LOCAL_TIME)
                .map(trait -> Map.of(trait.name(), new ColumnFacts.Example("thé", 9)))
                .map(examples -> new ColumnFacts("b.csv", "Price", "DECIMAL(9,2)", 0, examples, chosen, counts));
        return new TableFacts(
                List.of(new TableColumn("Shop", "VARCHAR", false)),
                Stream.concat(kinds, traits).toList(),
                List.of(new TableColumn("day", "DATE", true)),
                List.of("a.csv has a title"));
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theResultsOfAReleasedWorkerAreReadWhole(Path fixture) throws IOException {
        FileFunctions.Description description = read(fixture, "description", FileFunctions.Description.class);

        assertEquals(facts(), description.known());
        assertEquals(List.of(PRICE), description.columns());
        assertTrue(description.isTentative());
        assertTrue(read(fixture, "listing", FileFunctions.Listing.class).prunes());
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theListsOfFactsGrowOnlyAtTheirEnds(Path fixture) throws IOException {
        byte[] released =
                read(fixture, "description", FileFunctions.Description.class).facts();

        assertBeginsWith(Values.readList(ByteBuffer.wrap(released)), Values.readList(ByteBuffer.wrap(facts().bytes())));
    }

    private static void assertBeginsWith(Object released, Object today) {
        if (released instanceof List<?> before && today instanceof List<?> now && now.size() >= before.size()) {
            for (int at = 0; at < before.size(); at++) {
                assertBeginsWith(before.get(at), now.get(at));
            }
        } else {
            assertEquals(released, today);
        }
    }
}
