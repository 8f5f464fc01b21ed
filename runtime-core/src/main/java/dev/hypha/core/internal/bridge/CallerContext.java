package dev.hypha.core.internal.bridge;

import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/// What goes with a call from the thread of its caller.
///
/// @param entries those of the log context, by key. Each is one short line, because logs show them
/// @param propagated the values of the context propagators, by their names
public record CallerContext(SortedMap<String, String> entries, SortedMap<String, String> propagated) {
    public static final CallerContext NONE = new CallerContext(new TreeMap<>());

    public static final int COUNT_MAX = 16;
    /// One number has both counts, so that a frame without propagated values is that of older nodes.
    private static final int PROPAGATED_UNIT = 32;

    private static final int KEY_LENGTH_MAX = 64;
    private static final int VALUE_LENGTH_MAX = 256;

    /// Cuts what is too much: a long value must not fail its call.
    public CallerContext {
        SortedMap<String, String> clean = new TreeMap<>();
        entries.entrySet().stream()
                .limit(COUNT_MAX)
                .forEach(each ->
                        clean.put(line(each.getKey(), KEY_LENGTH_MAX), line(each.getValue(), VALUE_LENGTH_MAX)));
        entries = Collections.unmodifiableSortedMap(clean);
        propagated = Collections.unmodifiableSortedMap(new TreeMap<>(propagated));
    }

    /// A context without propagated values.
    public CallerContext(SortedMap<String, String> entries) {
        this(entries, Collections.emptySortedMap());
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

    /// These entries, and those of this thread's log context that have one of the keys.
    public SortedMap<String, String> entriesWith(List<String> keys) {
        SortedMap<String, String> all = new TreeMap<>(entries);
        for (String key : keys) {
            @Nullable String value = MDC.get(key);
            if (value != null) {
                all.put(key, value);
            }
        }
        return all;
    }

    public boolean isEmpty() {
        return entries.isEmpty() && propagated.isEmpty();
    }

    public void write(WireWriter out) {
        out.writeVarInt(entries.size() + PROPAGATED_UNIT * propagated.size());
        for (Map<String, String> texts : List.of(entries, propagated)) {
            texts.forEach((key, value) -> {
                out.writeString(key);
                out.writeString(value);
            });
        }
    }

    public static CallerContext read(WireReader in) {
        int counts = in.readVarInt();
        if (counts < 0 || counts % PROPAGATED_UNIT > COUNT_MAX || counts / PROPAGATED_UNIT > COUNT_MAX) {
            throw new WireException("HYP-WIRE-003 " + Integer.toUnsignedString(counts) + " entries of a log context");
        }
        return new CallerContext(readTexts(in, counts % PROPAGATED_UNIT), readTexts(in, counts / PROPAGATED_UNIT));
    }

    private static SortedMap<String, String> readTexts(WireReader in, int count) {
        SortedMap<String, String> texts = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            texts.put(in.readText(), in.readText());
        }
        return texts;
    }
}
