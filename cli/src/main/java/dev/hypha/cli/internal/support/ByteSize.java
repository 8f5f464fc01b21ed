package dev.hypha.cli.internal.support;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads sizes as people type them.
public final class ByteSize {
    private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,18}) ?(?:([kmg])i?)?b?");

    private ByteSize() {}

    /// Returns the bytes of a size such as `64m`.
    ///
    /// @throws IllegalArgumentException if it is no size
    public static long parse(String text) {
        Matcher size = SIZE.matcher(text.strip());
        if (!size.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a size such as 65536, 512k or 64m");
        }
        int steps = size.group(2) == null ? 0 : "kmg".indexOf(size.group(2).toLowerCase(Locale.ROOT)) + 1;
        return Math.min(Long.parseLong(size.group(1)), Long.MAX_VALUE >> (10 * steps)) << (10 * steps);
    }
}
