package dev.hypha.wasm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/// The modules of the tests. `samples/src/main/wasm/build` makes them from their sources.
final class Guests {
    private Guests() {}

    static Path path(String name) {
        return name.startsWith("words-")
                ? Checkout.file("samples/src/main/resources/dev/hypha/samples/wasm/" + name + ".wasm")
                : Path.of("src/test/resources/guests", name + ".wasm");
    }

    static LocalModule load(String name, WasmOptions options) throws IOException {
        return LocalModule.load(
                name, Files.readAllBytes(path(name)), options, Map.of("currency", "€"), HostFunctions.NONE);
    }

    static Metered<byte[]> call(LocalModule module, String export, String input) throws InterruptedException {
        return module.call(export, input.getBytes(UTF_8), (_, _) -> {});
    }

    static String text(LocalModule module, String export, String input) throws InterruptedException {
        return new String(call(module, export, input).value(), UTF_8);
    }

    static long number(byte[] output) {
        return ByteBuffer.wrap(output).order(ByteOrder.LITTLE_ENDIAN).getLong();
    }

    static void assertFails(Executable call, String... parts) {
        String message = assertThrows(RuntimeException.class, call).getMessage();
        Stream.of(parts).forEach(part -> assertTrue(message.contains(part), message));
    }

    /// A module whose export `run` has one function with this code.
    static byte[] withCode(byte[] code) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        // The header, a type without parameters, one function of it, a page of memory, and the export.
        out.writeBytes(HexFormat.of()
                .parseHex("0061736d01000000" + "010401600000" + "03020100" + "0503010001" + "0707010372756e0000"));
        out.write(10);
        out.writeBytes(leb(code.length + 8));
        out.write(1);
        out.writeBytes(leb(code.length + 2));
        out.write(0);
        out.writeBytes(code);
        out.write(0x0b);
        return out.toByteArray();
    }

    /// Always five bytes.
    private static byte[] leb(int value) {
        byte[] bytes = new byte[5];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (((value >>> (7 * i)) & 0x7f) | (i < 4 ? 0x80 : 0));
        }
        return bytes;
    }
}
