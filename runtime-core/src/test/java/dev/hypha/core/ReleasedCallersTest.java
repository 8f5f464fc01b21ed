package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.CallersTable;
import dev.hypha.security.Identity;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The callers of a call name a lenient owner as those of a release do: `hypha:lenient/URI`, after all others.
class ReleasedCallersTest {
    private static final String FIXTURE = "callers_lenient.hex";
    private static final Identity CONSOLE = new Identity("spiffe://shop/client/console");
    private static final Identity OWNER = new Identity("spiffe://shop/client/orders");
    private static final Identity SENDER = new Identity("spiffe://shop/node/a");

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0], FIXTURE), written() + "\n");
    }

    private static String written() {
        WireWriter out = new WireWriter(TestNodes.newCodec(), ByteBuffer.allocate(200));
        CallersTable.write(Callers.of(List.of(), CONSOLE).behind(List.of(), List.of(OWNER)), out);
        return HexFormat.of().formatHex(out.buffer().array(), 0, out.buffer().position());
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aLenientOwnerIsReadAndWrittenAsByARelease(Path fixture) throws IOException {
        String released = Files.readString(fixture).strip();
        WireReader in = new WireReader(
                TestNodes.newCodec(), ByteBuffer.wrap(HexFormat.of().parseHex(released)));
        Callers read = new CallersTable(SENDER).read(in);
        in.expectEnd();

        assertEquals(List.of(CONSOLE, SENDER), read.identities());
        assertEquals(List.of(OWNER), read.lenient());
        assertEquals(released, written());
    }
}
