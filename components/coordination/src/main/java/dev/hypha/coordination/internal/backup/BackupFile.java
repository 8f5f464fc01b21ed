package dev.hypha.coordination.internal.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.spi.internal.AtomicFiles;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The file of a backup: lines of JSON, so that other tools can read it. The first line has the version, each further
/// one a register, and the last their number and a checksum.
///
/// ```
/// {"hypha-registers":1}
/// {"space":"shop","key":"apples","revision":7,"json":"12"}
/// {"registers":1,"crc32c":123456789}
/// ```
final class BackupFile {
    private static final String VERSION_FIELD = "hypha-registers";
    private static final int VERSION = 1;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private BackupFile() {}

    /// One line. The value is kept as text, so that no digit of it changes.
    record Register(String space, String key, long revision, String json) {}

    private record End(long registers, long crc32c) {}

    /// Writes a file that appears only when it is complete, and that only its owner can read.
    static final class Writer implements AutoCloseable {
        private final Path file;
        private final Path unfinished;
        private final FileChannel channel;
        private final OutputStream out;
        private final CRC32C checksum = new CRC32C();
        private long registers;

        Writer(Path file) throws IOException {
            this.file = file.toAbsolutePath();
            unfinished = Files.createTempFile(this.file.getParent(), "." + file.getFileName(), ".unfinished");
            channel = FileChannel.open(unfinished, StandardOpenOption.WRITE);
            out = new BufferedOutputStream(Channels.newOutputStream(channel));
            line(Map.of(VERSION_FIELD, VERSION));
        }

        /// Adds a space, with its registers in the order in which they were written.
        void add(String space, List<Result.Cell> cells) throws IOException {
            for (Result.Cell cell : cells.stream()
                    .sorted(Comparator.comparingLong(Result.Cell::revision))
                    .toList()) {
                line(new Register(
                        space, cell.key(), cell.revision(), cell.json().orElseThrow()));
                registers++;
            }
        }

        private void line(Object content) throws IOException {
            byte[] bytes = MAPPER.writeValueAsBytes(content);
            checksum.update(bytes);
            out.write(bytes);
            out.write('\n');
        }

        void finish() throws IOException {
            line(new End(registers, checksum.getValue()));
            out.close();
            AtomicFiles.publish(unfinished, file);
        }

        @Override
        public void close() throws IOException {
            channel.close();
            Files.deleteIfExists(unfinished);
        }
    }

    /// Reads and checks a whole file, and returns the registers of the wanted spaces.
    static SortedMap<String, List<Register>> read(Path file, Predicate<String> wanted) throws IOException {
        SortedMap<String, List<Register>> spaces = new TreeMap<>();
        CRC32C checksum = new CRC32C();
        long number = 1;
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            String first = Objects.requireNonNullElse(lines.readLine(), "");
            checkVersion(first);
            checksum.update(first.getBytes(UTF_8));
            for (@Nullable String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                JsonNode content = MAPPER.readTree(line);
                if (content.has("crc32c")) {
                    if (!MAPPER.treeToValue(content, End.class).equals(new End(number - 2, checksum.getValue()))
                            || lines.lines().anyMatch(rest -> !rest.isBlank())) {
                        throw new IOException("it was changed after it was written");
                    }
                    return spaces;
                }
                checksum.update(line.getBytes(UTF_8));
                Register register = new Register(
                        content.path("space").asText(),
                        content.path("key").asText(),
                        content.path("revision").asLong(),
                        content.path("json").asText());
                if (wanted.test(register.space())) {
                    spaces.computeIfAbsent(register.space(), _ -> new ArrayList<>())
                            .add(register);
                }
            }
        } catch (JsonProcessingException e) {
            throw new IOException("line " + number + " is damaged", e);
        } catch (CharacterCodingException | UncheckedIOException e) {
            throw new IOException("it is damaged, or no backup of registers", e);
        }
        throw new IOException("it is cut off after line " + number);
    }

    private static void checkVersion(String first) throws IOException {
        if (!first.startsWith("{\"" + VERSION_FIELD + "\":")) {
            throw new IOException("it is no backup of registers");
        }
        JsonNode version = MAPPER.readTree(first).path(VERSION_FIELD);
        if (version.asInt() != VERSION) {
            throw new IOException("it has version " + version + ", and this release reads " + VERSION);
        }
    }
}
