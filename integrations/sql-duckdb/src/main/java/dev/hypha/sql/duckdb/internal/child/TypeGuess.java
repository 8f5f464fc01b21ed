package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonToken;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.text.RowFields;
import dev.hypha.text.internal.DecimalSign;
import dev.hypha.text.internal.MissingValues;
import dev.hypha.text.internal.WrittenTime;
import java.math.BigInteger;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds out what all values of a column could be. It sees each of them, so no later line can contradict it.
/// The result is the same however the rows are divided into ranges.
final class TypeGuess {
    private static final Pattern POINT = Pattern.compile(FileColumn.WITH_POINT);
    private static final Pattern COMMA = Pattern.compile(FileColumn.WITH_COMMA);
    private static final Pattern TIME = Pattern.compile("([0-9]{4})-(0[1-9]|1[0-2])-([0-9]{2})"
            + "([T ]([01][0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9](\\.[0-9]{1,9})?(Z|[-+][01][0-9](:?[0-5][0-9])?)?)?)?");
    private static final int LONG_DIGITS = 19;
    private static final int HUGE_DIGITS = 38;

    /// Numbers and dates as spreadsheets show them, such as `(3.25)`, `$5`, `31.01.2026` or `31 Jan 2026`.
    private static final Pattern ALIKE = Pattern.compile(
            "[-+\u2212(]?\\p{Sc}? ?\\p{Nd}[\\p{Nd}.,/'\uFF0E\\h]*[-)%\\p{Sc}]?|[0-9]{1,2}[- ]\\p{L}{3,9}[- ][0-9]{2,4}");

    /// Digits that are rightly a text.
    private static final Pattern CODE = Pattern.compile("[0-9]*|\\+[0-9]{7,}");

    private static final int SAMPLE = 100;

    final DecimalSign sign = new DecimalSign();
    private long kinds = -1;
    private int sampled;

    /// The values of the sample that look like numbers or dates.
    private final BitSet alike = new BitSet();

    /// The first value of each class, in their order. Only these can change `kinds` and `odd`.
    private final List<First> firsts = new ArrayList<>();

    private final BitSet classes = new BitSet();
    private final @Nullable NumberRange range;
    private boolean isRewritten;
    private @Nullable Example odd;

    /// A plus begins a telephone number, unless the column has a minus too.
    private @Nullable Example plus;
    private boolean hasMinus;
    private boolean isBare = true;
    private boolean lacksOffset;
    private final Set<JsonToken> tokens = EnumSet.noneOf(JsonToken.class);

    /// The [Forms] of which a further value would change nothing.
    private int knownForms;
    private boolean isSettled;

    private record Example(String value, long line) {
        static @Nullable Example either(@Nullable Example own, @Nullable Example later, long linesBefore) {
            return own != null || later == null ? own : new Example(later.value, later.line + linesBefore);
        }
    }

    private record First(Example example, long found, boolean isCode) {}

    /// @param type the declared one, or empty
    TypeGuess(String type) {
        range = NumberRange.of(type).orElse(null);
    }

    /// A field of a row, which may be anything.
    void addField(String value, long line) {
        if (value.isEmpty()) {
            isBare = false;
            return;
        }
        boolean hasPlus = value.length() > 1 && value.charAt(0) == '+' && value.charAt(1) != '-';
        String number = hasPlus ? value.substring(1) : value;
        long found = ofWhole(number);
        found = found == 0 ? ofFraction(number) : found;
        if (found == 0) {
            found = ofTime(value) | ofBoolean(value);
        } else {
            sign.add(number);
            plus = plus == null && hasPlus ? new Example(value, line) : plus;
            hasMinus |= value.charAt(0) == '-';
            isBare &= !hasPlus && value.indexOf(',') < 0;
        }
        add(value, found, line);
    }

    /// A value of JSON, where a text is never a number.
    void addJson(JsonToken token, String value, long line) {
        add(
                value,
                switch (token) {
                    case VALUE_STRING -> ofTime(value);
                    case VALUE_NUMBER_INT -> ofWhole(value);
                    case VALUE_NUMBER_FLOAT -> Kind.NUMBER.bit();
                    case VALUE_TRUE, VALUE_FALSE -> Kind.BOOLEAN.bit();
                    default -> Kind.NESTED.bit();
                },
                line);
        tokens.add(token);
        odd = odd == null && isMixedJson() ? new Example(value, line) : odd;
    }

    private void add(String value, long found, long line) {
        if (sampled < SAMPLE) {
            alike.set(sampled++, found != 0 || looksTyped(value));
        }
        if (range != null && (found & Kind.NUMBER.bit()) != 0) {
            range.add(value);
        }
        if (!hasWords()) {
            addClass(
                    value,
                    line,
                    found,
                    (found & ~Kind.TEXT.bit()) == 0 && CODE.matcher(value).matches());
        }
        isSettled = hasWords() && sampled == SAMPLE;
    }

    private void addClass(String value, long line, long found, boolean isCode) {
        int number = 2 * (int) found + (isCode ? 1 : 0);
        if (classes.get(number)) {
            return;
        }
        classes.set(number);
        Example example = new Example(value, line);
        boolean wasText = isText();
        boolean hadTimes = !isEmpty() && (kinds & Kind.TIME.bit()) != 0;
        firsts.add(new First(example, found, isCode));
        kinds &= found | Kind.TEXT.bit();
        // Numbers may stand beside codes without a note, but dates may not.
        boolean isNoNumber = (found & ~Kind.TEXT.bit()) == 0 || (found & Kind.TIME.bit()) != 0;
        if (odd == null && isText() && (isCode ? hadTimes : isNoNumber || !wasText)) {
            odd = example;
        }
    }

    /// Whether a value was neither of a kind nor a code.
    private boolean hasWords() {
        return classes.get(0);
    }

    /// Says that DuckDB's parser of JSON may write a value in another way.
    void markRewritten() {
        isRewritten = true;
    }

    private static boolean looksTyped(String value) {
        return value.length() < 50
                && (ALIKE.matcher(value).matches()
                        || MissingValues.isWord(value)
                        || WrittenTime.parse(value)
                                .filter(time -> time.resolve(time.first() > 12, ZoneOffset.UTC)
                                        .isPresent())
                                .isPresent());
    }

    /// Whether it is a text, whatever follows.
    boolean isSettled() {
        return isSettled;
    }

    /// Takes a value that may be a number, if its form is known. Otherwise the caller adds it at once.
    boolean addIfKnown(byte[] bytes, int from, int to) {
        boolean isKnown = knows(Forms.of(bytes, from, to));
        if (isKnown && range != null && !range.hasRoomFor(to - from) && (kinds & Kind.NUMBER.bit()) != 0) {
            range.add(new String(bytes, from, to - from, ISO_8859_1));
        }
        return isKnown;
    }

    /// Whether a value of a form need not be added. If it must, the caller does so at once.
    boolean knows(int form) {
        if ((knownForms & form) != 0) {
            return true;
        }
        knownForms |= sampled == SAMPLE ? form : 0;
        return false;
    }

    /// Takes what was found in the rows that follow.
    void addAll(TypeGuess later, long linesBefore) {
        for (First each : later.firsts) {
            addClass(each.example.value, each.example.line + linesBefore, each.found, each.isCode);
        }
        for (int each = 0; each < later.sampled && sampled < SAMPLE; each++) {
            alike.set(sampled++, later.alike.get(each));
        }
        if (range != null && later.range != null) {
            range.addAll(later.range);
        }
        isRewritten |= later.isRewritten;
        plus = Example.either(plus, later.plus, linesBefore);
        hasMinus |= later.hasMinus;
        isBare &= later.isBare;
        lacksOffset |= later.lacksOffset;
        tokens.addAll(later.tokens);
        sign.addAll(later.sign);
    }

    private boolean isText() {
        return kinds == Kind.TEXT.bit();
    }

    boolean isEmpty() {
        return (kinds & Kind.NOTHING.bit()) != 0;
    }

    /// Whether values of JSON that are no texts are read as texts.
    boolean isMixedJson() {
        return isText() && tokens.size() > (tokens.contains(JsonToken.VALUE_STRING) ? 1 : 0);
    }

    private static long ofWhole(String value) {
        int first = value.charAt(0) == '-' ? 1 : 0;
        int digits = value.length() - first;
        if (digits == 0 || (digits > 1 && value.charAt(first) == '0')) {
            return 0;
        }
        for (int at = first; at < value.length(); at++) {
            if (value.charAt(at) < '0' || value.charAt(at) > '9') {
                return 0;
            }
        }
        if (digits > HUGE_DIGITS) {
            return Kind.TEXT.bit();
        }
        boolean isLong = digits < LONG_DIGITS || new BigInteger(value).bitLength() < Long.SIZE;
        return (isLong ? Kind.LONG.bit() : 0) | Kind.HUGE.bit() | Kind.NUMBER.bit();
    }

    private static long ofFraction(String value) {
        if ("0123456789-.IN".indexOf(value.charAt(0)) < 0) {
            return 0;
        }
        return POINT.matcher(value).matches() || COMMA.matcher(value).matches() ? Kind.NUMBER.bit() : 0;
    }

    private long ofTime(String value) {
        if (isSettled) {
            return 0;
        }
        Matcher time = TIME.matcher(value);
        if (!time.matches()
                || !YearMonth.of(Integer.parseInt(time.group(1)), Integer.parseInt(time.group(2)))
                        .isValidDay(Integer.parseInt(time.group(3)))) {
            return 0;
        }
        lacksOffset |= time.group(4) != null && time.group(8) == null;
        return Kind.TIME.bit() | (time.group(4) == null ? Kind.DATE.bit() : 0);
    }

    private static long ofBoolean(String value) {
        return value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false") ? Kind.BOOLEAN.bit() : 0;
    }

    /// The decimal sign that it proves, if it has only numbers.
    Optional<Character> provenSign() {
        return sign.proven().filter(_ -> (kinds & Kind.NUMBER.bit()) != 0);
    }

    /// The first value with a plus in front, and its line.
    Optional<String> firstPlus() {
        return Optional.ofNullable(plus).map(it -> "'" + RowFields.shown(it.value) + "' in line " + it.line);
    }

    FileColumn describe(TextFile file, TextFile.Field field, DecimalSign.Reading reading) {
        boolean hasNumbers = (kinds & Kind.NUMBER.bit()) != 0;
        boolean fitsSign = reading.sign().filter(sign::allows).isPresent();
        boolean isComma = reading.sign().equals(Optional.of(','));
        @Nullable Example code = file.ambiguities.plusIsSign().orElse(hasMinus) ? null : plus;
        @Nullable
        Example shown = odd == null
                        && code != null
                        && file.ambiguities.plusIsSign().isEmpty()
                        && !CODE.matcher(code.value).matches()
                ? code
                : odd;
        String why = "";
        if (hasNumbers && !fitsSign) {
            why = "it " + reading.doubt().orElse("has numbers with the other decimal sign");
        } else if (shown != null && alike.cardinality() * 2 >= sampled) {
            why = "line " + shown.line + " has '" + RowFields.shown(shown.value) + "'"
                    + (MissingValues.isWord(shown.value) ? " (the option 'null' names words for NULL)" : "");
        }
        boolean isRead =
                fitsSign && (field.type().isEmpty() ? hasNumbers : field.type().matches(".*INT.*|DOUBLE|DECIMAL.*"));

        Kind needed = field.type().equals("INTEGER") ? Kind.LONG : Kind.NUMBER;
        boolean isInRange =
                (kinds & needed.bit()) != 0 && fitsSign && code == null && range != null && range.allFit(isComma);
        return new FileColumn(
                file.path.toString(),
                field.key(),
                field.name(),
                code != null || !fitsSign ? Kind.TEXT.bit() : kinds,
                isComma,
                why,
                isBare && !isComma,
                lacksOffset,
                isRead
                                || (reading.sign().isEmpty()
                                        && !field.type().isEmpty()
                                        && !field.type().equals("VARCHAR"))
                        ? reading.doubt().orElse("")
                        : "",
                isInRange ? field.type() : "",
                isRewritten);
    }
}
