package dev.hypha.text.internal;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A number whose point or comma may begin its decimals, or separate its thousands.
public final class WrittenNumber {
    private static final Pattern WITH_POINT = pattern('.', ',');
    private static final Pattern WITH_COMMA = pattern(',', '.');

    private WrittenNumber() {}

    private static Pattern pattern(char sign, char group) {
        return Pattern.compile("([-+]?)(?=[" + sign + "]?\\d)(\\d*|[1-9]\\d{0,2}(?:[" + group + "'’\\h]\\d{3})++)(?:["
                + sign + "](\\d+))?([eE][-+]?\\d+)?");
    }

    /// Returns it as Java writes numbers; empty if it cannot have this decimal sign.
    public static Optional<String> read(String text, char sign) {
        Matcher parts = matcher(text, sign);
        if (!parts.matches()) {
            return Optional.empty();
        }
        StringBuilder plain = new StringBuilder(parts.group(1));
        parts.group(2).chars().filter(Character::isDigit).forEach(plain::appendCodePoint);
        return Optional.of(plain
                + (parts.group(3) == null ? "" : "." + parts.group(3))
                + Objects.requireNonNullElse(parts.group(4), ""));
    }

    /// Whether it can have this decimal sign.
    public static boolean fits(String text, char sign) {
        return matcher(text, sign).matches();
    }

    private static Matcher matcher(String text, char sign) {
        return (sign == '.' ? WITH_POINT : WITH_COMMA).matcher(text);
    }

    /// Names both readings of a number such as `1,200`, and the option that decides.
    public static String choice(String text) {
        return "set the option 'decimal' to comma or point"
                + read(text, ',')
                        .flatMap(comma ->
                                read(text, '.').map(point -> ", for " + shortest(comma) + " or " + shortest(point)))
                        .orElse("");
    }

    static String shortest(String plain) {
        return plain.matches(".*\\.\\d+") ? plain.replaceFirst("\\.?0*$", "") : plain;
    }
}
