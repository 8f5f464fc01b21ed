package dev.hypha.stream.internal.files.values;

import dev.hypha.stream.internal.data.RecordAccess;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads a record for [UsualJson]. Most lines have the same fields in the same order, so it first compares the bytes
/// between two values with those that followed last time. It reads the most common values itself. Thread safe.
final class UsualRecord implements UsualJson.Reader {
    /// Bounds the memory for lines whose field names are data.
    private static final int GAPS_MAX = 1000;

    private static final int GAP_BYTES_MAX = 256;
    private static final int IGNORED = -1;
    private static final int END = -2;

    /// A field of the record.
    ///
    /// @param name its name in the data
    record Field(String name, Class<?> type, UsualJson.Reader reader) {
        boolean isOptional() {
            return type == Optional.class;
        }
    }

    /// What stands before a value, such as `, "name": `, or after the last one.
    private static final class Gap {
        final int length;
        final int field;
        final Class<?> type;

        /// The bytes as words, of which the last one has only some.
        private final long[] words;

        private final long last;
        private final long lastMask;

        /// Only a guess, so threads may overwrite each other's.
        @Nullable
        Gap next;

        Gap(byte[] written, int field, Class<?> type) {
            this.length = written.length;
            this.field = field;
            this.type = type;
            byte[] padded = Arrays.copyOf(written, length + Long.BYTES);
            this.words = IntStream.range(0, length / Long.BYTES)
                    .mapToLong(word -> Words.at(padded, Long.BYTES * word))
                    .toArray();
            this.last = Words.at(padded, Long.BYTES * words.length);
            this.lastMask = Words.first(-1, length % Long.BYTES);
        }

        boolean isAt(byte[] bytes, int from, int to) {
            if (length > to - from) {
                return false;
            }
            int at = from;
            for (int word = 0; word < words.length; word++, at += Long.BYTES) {
                if (Words.at(bytes, at) != words[word]) {
                    return false;
                }
            }
            return (Words.at(bytes, at) & lastMask) == last;
        }
    }

    private final RecordAccess access;
    private final Field[] fields;
    private final boolean readsUsualTimes;
    private final ShortTexts texts = new ShortTexts();
    private final Map<ByteBuffer, Gap> gaps = new ConcurrentHashMap<>();
    private final Gap opening = new Gap(new byte[0], IGNORED, void.class);

    /// @param fields up to 64
    /// @param readsUsualTimes false if a pattern comes first
    UsualRecord(RecordAccess access, List<Field> fields, boolean readsUsualTimes) {
        this.access = access;
        this.fields = fields.toArray(Field[]::new);
        this.readsUsualTimes = readsUsualTimes;
    }

    @Override
    public @Nullable Object read(JsonScanner in) {
        @Nullable Object[] values = new Object[fields.length];
        long filled = 0;
        for (Gap last = opening; ; ) {
            @Nullable Gap gap = last.next;
            if (gap != null && gap.isAt(in.bytes, in.at, in.to)) {
                in.at += gap.length;
            } else {
                gap = readGap(in, last.length == 0);
                last.next = gap;
            }
            if (gap == null) {
                return null;
            } else if (gap.field == END) {
                return Long.bitCount(filled) == values.length || fillAbsent(values)
                        ? access.createOrNull(values)
                        : null;
            } else if (gap.field == IGNORED) {
                if (!in.skipValue(0)) {
                    return null;
                }
            } else {
                @Nullable Object value = readValue(gap, in);
                // Which of several values of a field counts is left to Jackson.
                if (value == null || (filled & (1L << gap.field)) != 0) {
                    return null;
                }
                values[gap.field] = value;
                filled |= 1L << gap.field;
            }
            last = gap;
        }
    }

    private @Nullable Gap readGap(JsonScanner in, boolean isFirst) {
        int from = in.at;
        boolean isEnd = !isFirst && in.take('}');
        if (!isEnd && !(in.take(isFirst ? '{' : ',') && in.takeName() && in.peek() != 0)) {
            return null;
        }
        @Nullable Gap gap = gaps.get(ByteBuffer.wrap(in.bytes, from, in.at - from));
        if (gap == null && gaps.size() < GAPS_MAX && in.at - from <= GAP_BYTES_MAX) {
            byte[] written = Arrays.copyOfRange(in.bytes, from, in.at);
            int field = isEnd ? END : fieldOf(in.text());
            gap = new Gap(written, field, field < 0 ? void.class : fields[field].type);
            gaps.put(ByteBuffer.wrap(written), gap);
        }
        return gap;
    }

    /// As [RecordReader] matches names.
    private int fieldOf(String name) {
        int found = IGNORED;
        for (int field = 0; field < fields.length; field++) {
            if (fields[field].name.equals(name)) {
                return field;
            } else if (FieldNames.mayFill(name, fields[field].name, fields[field].isOptional())) {
                found = field;
            }
        }
        return found;
    }

    private @Nullable Object readValue(Gap gap, JsonScanner in) {
        byte[] bytes = in.bytes;
        int from = in.at;
        int end;
        @Nullable Object value = null;
        if (bytes[from] == '"') {
            end = in.plainEnd(from + 1) + 1;
            if (end <= in.to && bytes[end - 1] == '"') {
                value = gap.type == String.class
                        ? texts.of(bytes, from + 1, end - 1)
                        : gap.type == Instant.class && readsUsualTimes
                                ? Shortcuts.readInstant(bytes, from + 1, end - 1)
                                : null;
            }
        } else {
            end = in.digitsEnd(from);
            if (end < in.to && (bytes[end] == ',' || bytes[end] == '}') && (bytes[from] != '0' || end == from + 1)) {
                value = gap.type == long.class
                        ? (Object) Shortcuts.readLong(bytes, from, end)
                        : gap.type == int.class ? Shortcuts.readInt(bytes, from, end) : null;
            }
        }
        if (value == null) {
            return fields[gap.field].reader.read(in);
        }
        in.at = end;
        return value;
    }

    private boolean fillAbsent(@Nullable Object[] values) {
        for (int field = 0; field < values.length; field++) {
            if (values[field] == null) {
                if (!fields[field].isOptional()) {
                    return false;
                }
                values[field] = Optional.empty();
            }
        }
        return true;
    }
}
