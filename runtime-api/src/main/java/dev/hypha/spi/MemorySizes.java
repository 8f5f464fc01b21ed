package dev.hypha.spi;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and writes amounts of memory. Each unit is 1,024 times the one before, as in `-Xmx`.
public final class MemorySizes {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9})?) ?(b|[kmgt]i?b?)");
    private static final List<String> UNITS = List.of("B", "KB", "MB", "GB", "TB");

    private static final BigDecimal BYTES_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    private MemorySizes() {}

    /// Reads a size. It must have a unit, because whoever writes `500` does not mean bytes.
    ///
    /// @param text such as `500MB`, `1.5 GiB` or `64m`
    /// @return the bytes, at least 1
    /// @throws IllegalArgumentException if it is no such size; the message continues a sentence about the value
    public static long parse(String text) {
        Optional<BigDecimal> bytes = withUnit(text).filter(it -> it.signum() > 0 && it.compareTo(BYTES_MAX) <= 0);
        if (bytes.isPresent()) {
            return bytes.get().longValue();
        }
        throw new IllegalArgumentException(
                "must be a positive size with a unit, such as 500MB or 1.5GB, was '" + text + "'");
    }

    /// Reads the size of a key or a flag, where a number without a unit means bytes.
    ///
    /// @param text such as `1.5GB`, `65536` or `1_000_000`
    /// @return the bytes, whose range the caller must check
    /// @throws IllegalArgumentException if it is no size
    public static long parseBytes(String text) {
        String plain = text.strip().replace("_", "");
        try {
            return withUnit(plain).map(it -> it.min(BYTES_MAX).longValue()).orElseGet(() -> Long.parseLong(plain));
        } catch (NumberFormatException _) {
            throw new IllegalArgumentException("'" + text + "' is not a size such as 65536, 512KB or 1.5GB");
        }
    }

    private static Optional<BigDecimal> withUnit(String text) {
        return Optional.of(SIZE.matcher(text.strip().toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(size -> new BigDecimal(size.group(1))
                        .multiply(bytesOf("bkmgt".indexOf(size.group(2).charAt(0))))
                        .setScale(0, RoundingMode.UP));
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
