package dev.hypha.blobs.internal.kept;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.NodeId;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.spi.ValueCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes of two releases must agree on keys, on the buckets of keys, and on pieces. The expected values were written
/// once, in another JVM.
class PipelineFormatsTest {
    private static final String ID = "AAAAAAAAAAAAAAAAAAAAAA";
    private static final NodeId NODE = new NodeId("node-1");

    private final ValueCodec codec = new ForyCodec(CatalogueSet.of());

    enum Colour {
        RED,
        GREEN
    }

    @SuppressWarnings("ArrayRecordComponent") // which a key may have
    record Key(Colour colour, byte[] code, Set<Colour> others) {}

    @Test
    void keysOfVersion1AreRead() {
        Location value = new Location(
                "first", ID, List.of(NODE, new NodeId("b")), 80, Duration.ofSeconds(2), Location.Kind.BUCKETS, 4, -7);
        BucketSources sources = new BucketSources("all", List.of(new BucketSources.Source(ID, NODE)));

        assertEquals(value, Location.parse("1:first:" + ID + ":node-1,b:80:2000:BUCKETS:4:-7"));
        assertEquals(value, Location.parse(value.key()));
        assertEquals(sources, BucketSources.parse("1:all:node-1:" + ID + "0"));
        assertEquals(sources, BucketSources.parse(sources.key()));
        for (String wrong : List.of("", "2:all:node-1:" + ID + "0", "1:all:node-1:" + ID + "1", "1:all:node-1:")) {
            assertThrows(IllegalArgumentException.class, () -> Location.parse(wrong));
            assertThrows(IllegalArgumentException.class, () -> BucketSources.parse(wrong));
        }
    }

    @Test
    void keysHaveTheSameHashInEveryJvm() {
        ValueHasher hasher = ValueHasher.ofKeys(codec);
        Key key = new Key(Colour.GREEN, new byte[] {1, 2}, Set.of(Colour.RED, Colour.GREEN));
        Key equal = new Key(Colour.GREEN, new byte[] {1, 2}, new LinkedHashSet<>(List.of(Colour.GREEN, Colour.RED)));

        assertEquals(
                "c409dba77e015355 63cbe1e459320dd7 55081fef7ec604e7 bbff02ee5b60fcb6 cd9dbe80f9a32779",
                Stream.of("text", 7, 0.5, LocalDate.of(2026, 3, 14), key)
                        .map(each -> Long.toHexString(hasher.hash(each)))
                        .collect(Collectors.joining(" ")));
        assertEquals(hasher.hash(key), hasher.hash(equal));
        assertEquals(hasher.hash(7), hasher.hash(7L));
        for (Object unclear : List.of(new Object() {}, List.of(new ArrayDeque<>()))) {
            assertHas(
                    assertThrows(IllegalArgumentException.class, () -> hasher.hash(unclear)), "a record of its fields");
        }
    }

    @Test
    void aPieceOfVersion1IsWrittenAndRead(@TempDir Path folder) {
        String fixture = "0100000000000000000000000a00000001020474656104c3966c00000000";
        ValueStore store = new ValueStore(new ValueDisk(NODE, folder, Long.MAX_VALUE), 0, Duration.ofSeconds(1));
        BucketWriter writer = new BucketWriter(store, codec, 2, () -> {});
        writer.add(1, "tea");
        writer.add(0, "milk");
        writer.add(1, "Öl");
        var _ = writer.finish(ID);

        assertEquals(fixture, HexFormat.of().formatHex(BucketPiece.read(store, codec, List.of(ID), 1, 0, 1000)));
        BucketPiece piece = new BucketPiece(HexFormat.of().parseHex(fixture));
        assertEquals(List.of("tea", "Öl"), BucketBlocks.read(piece.next().orElseThrow(), codec));
        assertEquals(Optional.empty(), piece.next());
        store.close();
    }
}
