package dev.hypha.cli.internal.unit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.spi.FileTrouble;
import dev.hypha.wasm.Metered;
import dev.hypha.wasm.WasmException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options for the input and the output of an export.
final class GuestBytes {
    private static final int INPUT_BYTES_MAX = 200 << 20;

    @Option(names = "--input", paramLabel = "TEXT", description = "The input, in UTF-8 (default: none).")
    private Optional<String> text = Optional.empty();

    @Option(names = "--input-file", paramLabel = "FILE", description = "A file whose bytes are the input.")
    private Optional<Path> inputFile = Optional.empty();

    @Option(names = "--output-file", paramLabel = "FILE", description = "Where to write the bytes of the output.")
    private Optional<Path> outputFile = Optional.empty();

    @Mixin
    private OutputFormat format = new OutputFormat();

    /// @param base the folder of relative paths
    byte[] input(Path base) {
        if (text.isPresent() && inputFile.isPresent()) {
            throw new IllegalArgumentException("--input and --input-file are both given; leave one of them out");
        }
        return inputFile
                .map(file -> read(base.resolve(file), INPUT_BYTES_MAX))
                .orElseGet(() -> text.orElse("").getBytes(UTF_8));
    }

    static byte[] read(Path file, int most) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(most + 1);
            if (bytes.length > most) {
                throw new IOException("it has more than " + most + " bytes");
            }
            return bytes;
        } catch (IOException e) {
            throw new WasmException("HYP-WASM-005 " + file + " cannot be read: " + FileTrouble.of(e));
        }
    }

    void print(Metered<byte[]> result, Path base, PrintWriter out, PrintWriter err) {
        Optional<String> output = textOf(result.value());
        outputFile.map(base::resolve).ifPresent(file -> write(file, result.value()));
        if (format.isJson()) {
            OutputFormat.print(
                    out,
                    Map.of(
                            output.isPresent() ? "output" : "outputBase64",
                            output.orElseGet(() -> Base64.getEncoder().encodeToString(result.value())),
                            "fuel",
                            result.fuel()));
            return;
        }
        if (outputFile.isEmpty()) {
            output.orElseThrow(() -> new WasmException("HYP-WASM-005 the output of " + result.value().length
                            + " bytes is no UTF-8; add --output-file, or -o json"))
                    .lines()
                    .forEach(line -> out.println(line.replaceAll("[\\p{Cc}&&[^\\t]]", "?"))); // a terminal obeys them
        }
        if (result.fuel() > 0) {
            err.println("fuel: " + result.fuel());
        }
    }

    private static void write(Path file, byte[] bytes) {
        try {
            Files.write(file, bytes);
        } catch (IOException e) {
            throw new WasmException("HYP-WASM-005 " + file + " cannot be written: " + FileTrouble.of(e));
        }
    }

    private static Optional<String> textOf(byte[] bytes) {
        try {
            return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
