package dev.hypha.core.internal.frames;

import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The entries of a caller's log context that go with a call. Each is one short line, because logs show them.
///
/// @param entries the values by key, in the order of the keys
public record LogEntries(SortedMap<String, String> entries) {
    public static final LogEntries NONE = new LogEntries(new TreeMap<>());

    public static final int COUNT_MAX = 16;
    private static final int KEY_LENGTH_MAX = 64;
    private static final int VALUE_LENGTH_MAX = 256;

    /// Cuts what is too much: a long value must not fail its call.
    public LogEntries {
        SortedMap<String, String> clean = new TreeMap<>();
        entries.entrySet().stream()
                .limit(COUNT_MAX)
                .forEach(each ->
                        clean.put(line(each.getKey(), KEY_LENGTH_MAX), line(each.getValue(), VALUE_LENGTH_MAX)));
        entries = Collections.unmodifiableSortedMap(clean);
    }

    private static String line(String text, int lengthMax) {
        StringBuilder line = new StringBuilder();
        text.codePoints()
                .limit(lengthMax)
                .forEach(each -> line.appendCodePoint(Character.isISOControl(each) ? ' ' : each));
        return line.toString();
    }

    /// Checks the keys that a program has chosen.
    public static List<String> checked(List<String> keys) {
        if (keys.size() > COUNT_MAX || keys.stream().anyMatch(key -> key.isBlank() || key.length() > KEY_LENGTH_MAX)) {
            throw new IllegalArgumentException("HYP-CONF-002 log.context-keys takes at most " + COUNT_MAX
                    + " keys of 1 to " + KEY_LENGTH_MAX + " characters, was " + keys);
        }
        return List.copyOf(keys);
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    void write(WireWriter out) {
        out.writeVarInt(entries.size());
        entries.forEach((key, value) -> {
            out.writeString(key);
            out.writeString(value);
        });
    }

    static LogEntries read(WireReader in) {
        int count = in.readVarInt();
        if (count < 0 || count > COUNT_MAX) {
            throw new WireException("HYP-WIRE-003 " + Integer.toUnsignedString(count) + " entries of a log context");
        }
        SortedMap<String, String> entries = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            entries.put(in.readText(), in.readText());
        }
        return new LogEntries(entries);
    }
}
