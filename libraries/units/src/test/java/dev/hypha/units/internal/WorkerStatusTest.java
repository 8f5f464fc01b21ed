package dev.hypha.units.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.spi.WireReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The answers of workers with and without the owners of temporary units stay readable.
class WorkerStatusTest {
    private static final Map<String, String> SIGNERS = Map.of("shop", "key");

    private final ForyCodec codec = new ForyCodec(CatalogueSet.find(getClass().getClassLoader()));

    private WorkerStatus read(String fixture) throws IOException {
        byte[] bytes = HexFormat.of()
                .parseHex(Files.readString(Path.of("src/test/resources/status", fixture))
                        .strip());
        return UnitFunctionsCalls.STATUS.readResult(new WireReader(codec, ByteBuffer.wrap(bytes)));
    }

    @Test
    void theOwnersAreRead() throws IOException {
        assertEquals(
                new WorkerStatus("", List.of(), List.of("late"), SIGNERS, Map.of("run-0:1", "spiffe://shop/client/a")),
                read("with-owners.hex"));
    }

    @Test
    void aReleaseNamesNone() throws IOException {
        assertEquals(new WorkerStatus("", List.of(), List.of("late"), SIGNERS, null), read("21c5e9d.hex"));
    }
}
