package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonToken;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts.Example;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts.Trait;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.text.RowFields;
import dev.hypha.text.internal.DecimalSign;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /// Digits that are rightly a text.
    private static final Pattern CODE = Pattern.compile("[0-9]*|\\+[0-9]{7,}");

    private final DecimalSign sign = new DecimalSign();
    private final Map<Trait, Example> examples = new EnumMap<>(Trait.class);
    private final Set<JsonToken> tokens = EnumSet.noneOf(JsonToken.class);
    private final @Nullable NumberRange range;
    private final boolean isDeclaredNumeric;
    private long kinds = -1;
    private long typed;
    private long missing;
    private long words;
    private long lengths;
    private boolean isRewritten;
    private boolean isUnadorned = true;

    /// The [Forms] of which a further value would only be counted.
    private int knownForms;

    /// Whether it is a text, whatever follows.
    private boolean isSettled;

    /// @param type the declared one, or empty
    TypeGuess(String type) {
        range = NumberRange.of(type).orElse(null);
        isDeclaredNumeric = ColumnFacts.isNumeric(type);
    }

    /// A field of a row, which may be anything.
    void addField(String value, long line) {
        if (value.isEmpty()) {
            isUnadorned = false;
            return;
        }
        count(Look.of(value));
        if (isSettled) {
            return;
        }
        boolean hasPlus = value.length() > 1 && value.charAt(0) == '+' && value.charAt(1) != '-';
        String number = hasPlus ? value.substring(1) : value;
        long found = ofWhole(number);
        found = found == 0 ? ofFraction(number) : found;
        if (found == 0) {
            found = ofTime(value, line) | ofBoolean(value);
        } else {
            sign.add(number);
            isUnadorned &= !hasPlus && value.indexOf(',') < 0;
        }
        add(value, found, Trait.CODE, line);
    }

    /// A value of JSON, where a text is never a number.
    void addJson(JsonToken token, String value, long line) {
        count(token == JsonToken.VALUE_STRING ? Look.of(value) : Look.TYPED);
        tokens.add(token);
        if (isSettled) {
            return;
        }
        add(
                value,
                switch (token) {
                    case VALUE_STRING -> ofTime(value, line);
                    case VALUE_NUMBER_INT -> ofWhole(value);
                    case VALUE_NUMBER_FLOAT -> Kind.NUMBER.bit();
                    case VALUE_TRUE, VALUE_FALSE -> Kind.BOOLEAN.bit();
                    default -> Kind.NESTED.bit();
                },
                Trait.QUOTED_DIGITS,
                line);
    }

    /// @param ofDigits the trait of digits that are no number
    private void add(String value, long found, Trait ofDigits, long line) {
        kinds &= found | Kind.TEXT.bit();
        lengths |= 1L << value.length();
        if ((found & Kind.NUMBER.bit()) != 0) {
            addNumber(value, (found & Kind.HUGE.bit()) != 0, line);
        } else if ((found & Kind.TIME.bit()) != 0) {
            keep(Trait.TIME, value, line);
        } else if (found == Kind.BOOLEAN.bit()) {
            keep(Trait.BOOLEAN, value, line);
        } else if (found == Kind.NESTED.bit()) {
            keep(Trait.NESTED, value.startsWith("[") ? "[...]" : "{...}", line);
        } else if (CODE.matcher(value).matches()) {
            keep(ofDigits, value, line);
        } else {
            keep(Trait.WORD, value, line);
            isSettled = !isDeclaredNumeric;
        }
    }

    private void addNumber(String value, boolean isWhole, long line) {
        keep(Trait.NUMBER, value, line);
        char first = value.charAt(0);
        int start = first == '-' || first == '+' ? 1 : 0;
        if (start > 0) {
            keep(first == '-' ? Trait.MINUS : Trait.PLUS, value, line);
        }
        if (first == '+' && !CODE.matcher(value).matches()) {
            keep(Trait.SHORT_PLUS, value, line);
        }
        if (!isWhole) {
            keep(Trait.FRACTION, value, line);
        }
        int end = start;
        while (end < value.length() && Character.isDigit(value.charAt(end))) {
            end++;
        }
        if (Forms.isLarge(end - start, value.charAt(start))) {
            keep(Trait.LARGE, value, line);
        }
        if (range != null) {
            range.add(value);
        }
    }

    private void keep(Trait trait, String value, long line) {
        if (!examples.containsKey(trait)) {
            examples.put(trait, new Example(RowFields.shown(value), line));
        }
    }

    /// Takes a value of a column that [#isSettled].
    void count(Look look) {
        if (look == Look.WORD) {
            words++;
        } else if (look == Look.TYPED) {
            typed++;
        } else {
            missing++;
        }
    }

    /// Says that DuckDB's parser of JSON may write a value in another way.
    void markRewritten() {
        isRewritten = true;
    }

    /// Whether it is a text, whatever follows.
    boolean isSettled() {
        return isSettled;
    }

    /// Takes a value that may be a number, if its form is known. Otherwise the caller adds it at once.
    boolean addIfKnown(byte[] bytes, int from, int to) {
        boolean isKnown = addIfKnown(Forms.of(bytes, from, to));
        lengths |= 1L << (to - from);
        if (isKnown && range != null && !range.hasRoomFor(to - from) && (kinds & Kind.NUMBER.bit()) != 0) {
            range.add(new String(bytes, from, to - from, ISO_8859_1));
        }
        return isKnown;
    }

    /// Counts a string of JSON that has only digits, if its form is known. Otherwise the caller adds it at once.
    boolean addQuotedDigitsIfKnown(int length) {
        lengths |= 1L << length;
        return addIfKnown(Forms.QUOTED_DIGITS);
    }

    /// Counts a value if its form is known. Otherwise the caller adds it at once.
    boolean addIfKnown(int form) {
        if ((knownForms & form) != 0) {
            count(form == Forms.EMPTY ? Look.MISSING : Look.TYPED);
            return true;
        }
        knownForms |= form;
        return false;
    }

    /// Takes what was found in the rows that follow.
    void addAll(TypeGuess later, long linesBefore) {
        later.examples.forEach(
                (trait, first) -> examples.putIfAbsent(trait, new Example(first.value(), first.line() + linesBefore)));
        if (range != null && later.range != null) {
            range.addAll(later.range);
        }
        kinds &= later.kinds;
        typed += later.typed;
        missing += later.missing;
        words += later.words;
        lengths |= later.lengths;
        isRewritten |= later.isRewritten;
        isUnadorned &= later.isUnadorned;
        isSettled |= later.isSettled;
        tokens.addAll(later.tokens);
        later.sign.examples().forEach(sign::add);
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

    private long ofTime(String value, long line) {
        Matcher time = TIME.matcher(value);
        if (!time.matches()
                || !YearMonth.of(Integer.parseInt(time.group(1)), Integer.parseInt(time.group(2)))
                        .isValidDay(Integer.parseInt(time.group(3)))) {
            return 0;
        }
        if (time.group(4) != null && time.group(8) == null) {
            keep(Trait.LOCAL_TIME, value, line);
        }
        return Kind.TIME.bit() | (time.group(4) == null ? Kind.DATE.bit() : 0);
    }

    private static long ofBoolean(String value) {
        return value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false") ? Kind.BOOLEAN.bit() : 0;
    }

    /// The decimal sign that it proves, if it has only numbers.
    Optional<Character> provenSign() {
        return sign.proven().filter(_ -> (kinds & Kind.NUMBER.bit()) != 0);
    }

    /// See [DecimalSign#examples].
    List<String> numbers() {
        return isSettled ? List.of() : sign.examples();
    }

    /// Of a text it tells only the first word, because other traits were looked for only above that.
    FileColumn describe(Path file, TextFile.Field field, ColumnFacts.Signs signs) {
        ColumnFacts facts = new ColumnFacts(
                file.toString(),
                field.name(),
                field.type(),
                kinds,
                examples.entrySet().stream()
                        .filter(each -> !isSettled || each.getKey() == Trait.WORD)
                        .collect(Collectors.toMap(each -> each.getKey().name(), Map.Entry::getValue)),
                signs,
                new ColumnFacts.Counts(
                        typed,
                        missing,
                        words,
                        !isSettled
                                        && Stream.of(Trait.NUMBER, Trait.CODE, Trait.QUOTED_DIGITS)
                                                .anyMatch(examples::containsKey)
                                ? lengths
                                : 0));
        char own = facts.ownReading().sign().orElse('.');
        boolean fitsSign = isSettled || sign.allows(own);
        Kind needed = field.type().equals("INTEGER") ? Kind.LONG : Kind.NUMBER;
        boolean isInRange = facts.is(needed) && fitsSign && range != null && range.allFit(own == ',');
        return new FileColumn(
                facts, field.key(), own == ',', fitsSign, isUnadorned, isInRange ? field.type() : "", isRewritten);
    }
}
