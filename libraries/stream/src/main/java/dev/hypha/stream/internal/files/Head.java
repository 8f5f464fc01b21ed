package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.text.Separator;
import dev.hypha.text.TextException;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextStart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// The top of a file, up to the end of its first line of data. It stays the same when the file grows, moves or is
/// copied.
///
/// @param hash of these bytes
/// @param start the offset of that line
/// @param end the offset of its end
/// @param refusal why the file cannot be read at all
record Head<T>(long hash, int start, int end, Lines lines, LineDecoder<T> decoder, Optional<String> refusal) {
    /// Reads the head, if the file has a whole one.
    static <T> Optional<Head<T>> of(OpenFile file, FileSettings settings, FileFormat<T> format) throws IOException {

        for (int length = 1024; ; length *= 8) {
            byte[] bytes = file.read(0, length);
            boolean isFull = bytes.length >= Lines.LENGTH_MAX;
            boolean isAtEnd = bytes.length < length;
            try {
                Optional<Head<T>> head = parse(
                        bytes,
                        isFull
                                || (isAtEnd
                                        && (!settings.follows()
                                                || (file instanceof GzipFile packed && !packed.isCutOff()))),
                        settings.text(),
                        format);
                if (head.isEmpty() && isFull) {
                    return Optional.of(refused(bytes, "the file has no data in its first 4 MiB; remove its top"));
                } else if (head.isEmpty()
                        && file instanceof GzipFile packed
                        && packed.damage().isPresent()) {
                    return Optional.of(refused(bytes, "the file is damaged"));
                } else if (head.isPresent() || isAtEnd) {
                    return head;
                }
            } catch (TextException e) {
                // The first bytes of a wide character look like no text.
                return bytes.length < 4 && settings.follows()
                        ? Optional.empty()
                        : Optional.of(refused(bytes, e.problem()));
            }
        }
    }

    private static <T> Head<T> refused(byte[] bytes, String reason) {
        int end = Math.min(bytes.length, 4);
        return new Head<>(
                hashOf(bytes, end),
                0,
                end,
                Lines.PLAIN,
                (_, _, _) -> Optional.empty(),
                Optional.of(reason + ", or leave it out with the option 'pattern'"));
    }

    private static <T> Optional<Head<T>> parse(byte[] bytes, boolean isAll, TextFormat text, FileFormat<T> format) {
        TextStart start = TextStart.of(Path.of("the file"), bytes, text);
        Lines lines = start.encoding().equals(UTF_8) ? Lines.PLAIN : new Lines(start.encoding());
        int to = bytes.length;
        int top = skip(lines, bytes, start.offset(), text.skip());
        Iterator<byte[]> whole = Stream.iterate(
                        top, at -> (isAll ? at : lines.end(bytes, at, to)) < to, at -> skip(lines, bytes, at, 1))
                .map(at -> lines.lenient(bytes, at, lines.end(bytes, at, to)))
                .iterator();
        return format.body(whole, isAll).flatMap(body -> {
            int first = skip(lines, bytes, top, body.skipped());
            int end = lines.end(bytes, first, to);
            if (end == to && lines.isUtf8() && body.decoder().isJson()) {
                end = JoinedJson.rowEnd(bytes, first, to);
            }
            return first < to && (end < to || isAll || body.decoder().isWhole(lines.lenient(bytes, first, end)))
                    ? Optional.of(new Head<>(hashOf(bytes, end), first, end, lines, body.decoder(), Optional.empty()))
                    : Optional.empty();
        });
    }

    private static int skip(Lines lines, byte[] bytes, int from, int count) {
        int at = from;
        for (int line = 0; line < count && at < bytes.length; line++) {
            at = lines.begin(bytes, lines.end(bytes, at, bytes.length) + lines.width, bytes.length);
        }
        return Math.min(at, bytes.length);
    }

    /// Leaves out blanks at the end, which may still be added to a line that was taken as whole.
    static long hashOf(byte[] bytes, int end) {
        int length = end;
        while (length > 0 && (bytes[length - 1] & 0xFF) <= ' ') {
            length--;
        }
        UUID digest = UUID.nameUUIDFromBytes(Arrays.copyOf(bytes, length));
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }

    /// Whether a file begins with this head.
    boolean isOf(OpenFile file) throws IOException {
        byte[] bytes = file.read(0, end);
        return hashOf(bytes, bytes.length) == hash;
    }

    /// Whether a row may follow the `}` of another.
    boolean joinsRows() {
        return lines.isUtf8() && decoder.isJson();
    }

    /// Where the row at a position ends, or `to` if it has no line end.
    ///
    /// @param isAll whether no more bytes will be offered, so that an open quote stays open
    int rowEnd(byte[] bytes, int from, int to, boolean isAll) {
        Optional<Separator> separator = decoder.separator();
        if (separator.isEmpty()) {
            return joinsRows() ? JoinedJson.rowEnd(bytes, from, to) : lines.end(bytes, from, to);
        }
        return lines.rowEnd(bytes, from, to, separator.get().sign(), isAll);
    }
}
