package dev.hypha.spi;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and writes amounts of memory. Each unit is 1,024 times the one before, as in `-Xmx`.
public final class MemorySizes {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9})?) ?(b|[kmgt]i?b?)");
    private static final List<String> UNITS = List.of("B", "KB", "MB", "GB", "TB");

    private MemorySizes() {}

    /// Reads a size. It must have a unit, because whoever writes `500` does not mean bytes.
    ///
    /// @param text such as `500MB`, `1.5 GiB` or `64m`
    /// @return the bytes, at least 1
    /// @throws IllegalArgumentException if it is no such size; the message continues a sentence about the value
    public static long parse(String text) {
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (size.matches()) {
            BigDecimal bytes = new BigDecimal(size.group(1))
                    .multiply(bytesOf("bkmgt".indexOf(size.group(2).charAt(0))))
                    .setScale(0, RoundingMode.UP);
            if (bytes.signum() > 0 && bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0) {
                return bytes.longValue();
            }
        }
        throw new IllegalArgumentException(
                "must be a positive size with a unit, such as 500MB or 1.5GB, was '" + text + "'");
    }

    /// Writes a size for people.
    ///
    /// @param bytes not negative
    /// @return such as `1.5 GB`, with at most two decimals
    public static String text(long bytes) {
        int unit = Math.clamp((Long.SIZE - 1L - Long.numberOfLeadingZeros(bytes)) / 10, 0, UNITS.size() - 1);
        BigDecimal number = BigDecimal.valueOf(bytes).divide(bytesOf(unit), 2, RoundingMode.HALF_UP);
        return number.stripTrailingZeros().toPlainString() + " " + UNITS.get(unit);
    }

    private static BigDecimal bytesOf(int unit) {
        return BigDecimal.valueOf(1L << (10 * unit));
    }
}
