package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.text.internal.MissingValues;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a person takes a cell for. Each cell of a text column is asked, so most answers need only two bytes.
enum Look {
    /// A number, a date or a truth value in any spelling, such as `(3.25)`, `$5`, `31.01.2026` or `31 Jan 2026`.
    TYPED,
    /// No value, as `NA` or `-`.
    MISSING,
    WORD;

    static final int BYTES_MAX = 50;
    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
    private static final List<String> TYPED_WORDS = List.of("true", "false", "infinity");
    private static final List<String> MISSING_WORDS = List.of("null", "na", "n/a", "nan", "none");

    private static final Pattern MONTH_AND_YEAR = Pattern.compile("\\p{L}{3,9}[- ][0-9]{2,4}");

    /// These words by their first two characters.
    private static final String[][] WORDS = new String[1 << 10][0];

    static {
        Stream.of(MONTHS, DAYS, TYPED_WORDS, MISSING_WORDS)
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(word -> pairAt(word.getBytes(ISO_8859_1), 0)))
                .forEach((pair, words) -> WORDS[pair] = words.toArray(String[]::new));
    }

    static Look of(String cell) {
        byte[] bytes = cell.substring(0, Math.min(cell.length(), BYTES_MAX + 1)).getBytes(UTF_8);
        return of(bytes, 0, bytes.length);
    }

    static Look of(byte[] bytes, int from, int to) {
        if (to - from > BYTES_MAX
                || (to - from > 1 && isLetter(bytes[from]) && WORDS[pairAt(bytes, from)].length == 0)) {
            return WORD;
        }
        return from == to ? MISSING : isLetter(bytes[from]) ? ofLetters(bytes, from, to) : ofSigns(bytes, from, to);
    }

    /// That of the content of a valid JSON string.
    static Look ofEscaped(byte[] bytes, int from, int to) {
        byte[] plain = new byte[BYTES_MAX + 4];
        int length = 0;
        for (int at = from; at < to && length <= BYTES_MAX; at++) {
            if (bytes[at] != '\\' || bytes[++at] == '/' || bytes[at] == '\\' || bytes[at] == '"') {
                plain[length++] = bytes[at];
            } else if (bytes[at] != 'u') {
                plain[length++] = '\n';
            } else {
                char sign = (char) Integer.parseInt(new String(bytes, at + 1, 4, ISO_8859_1), 16);
                at += 4;
                for (byte each : (Character.isSurrogate(sign) ? "é" : String.valueOf(sign)).getBytes(UTF_8)) {
                    plain[length++] = each;
                }
                if (plain[0] < 0 && !isSignBeyondAscii(plain[0])) {
                    return WORD;
                }
            }
        }
        return of(plain, 0, length);
    }

    private static Look ofLetters(byte[] bytes, int from, int to) {
        String word = longestWord(bytes, from, to);
        if (word.length() == to - from) {
            return MISSING_WORDS.contains(word) ? MISSING : TYPED_WORDS.contains(word) ? TYPED : WORD;
        }
        return word.length() == 3 ? ofSigns(bytes, from, to) : WORD;
    }

    /// Reads runs of digits and of letters, until they are a date or can be nothing but a word.
    private static Look ofSigns(byte[] bytes, int from, int to) {
        int runs = 0;
        int firstLength = 0;
        int secondLength = 0;
        boolean hasMonth = false;
        boolean mayBeNumber = true;
        for (int at = from; at < to; ) {
            int start = at++;
            byte first = bytes[start];
            if (isDigit(first)) {
                while (at < to && isDigit(bytes[at])) {
                    at++;
                }
                runs++;
                firstLength = runs == 1 ? at - start : firstLength;
                secondLength = runs == 2 ? at - start : secondLength;
                if (hasMonth ? runs == 2 : runs == 3 && isDate(firstLength, secondLength, at - start)) {
                    return TYPED;
                }
            } else if ((first | ' ') == 'e' && runs > 0 && at < to && to - at <= 4 && !isLetter(bytes[at])) {
                at += isDigit(bytes[at]) ? 0 : 1; // an exponent
            } else if (isLetter(first)) {
                String word = longestWord(bytes, start, to);
                if (runs == 0 && start == from + 1 && (bytes[from] == '#' || bytes[from] == '\\')) {
                    return to - from <= 4 && MissingValues.isWord(new String(bytes, from, to - from, ISO_8859_1))
                            ? MISSING
                            : WORD;
                } else if (word.isEmpty() || !(MONTHS.contains(word) || DAYS.contains(word))) {
                    boolean followsDay = runs == 1 && firstLength <= 2 && start == from + firstLength + 1;
                    return followsDay && isMonthAndYear(bytes, start, to) ? TYPED : WORD;
                }
                while (at < to && isLetter(bytes[at])) {
                    at++;
                }
                hasMonth |= MONTHS.contains(word);
                mayBeNumber = false;
            } else if (first == '-') {
                mayBeNumber &= runs == 0 || at == to;
            } else if (first < 0 ? !isSignBeyondAscii(first) : ".,/' +()%$?".indexOf(first) < 0) {
                return WORD;
            }
        }
        return !mayBeNumber ? WORD : runs > 0 ? TYPED : to - from <= 3 ? MISSING : WORD;
    }

    /// As `Okt 2026`, in any language.
    private static boolean isMonthAndYear(byte[] bytes, int from, int to) {
        return isDigit(bytes[to - 1])
                && MONTH_AND_YEAR
                        .matcher(new String(bytes, from, to - from, UTF_8))
                        .matches();
    }

    private static boolean isDate(int first, int second, int third) {
        return second <= 2 && (first == 4 ? third <= 2 : first <= 2 && (third == 2 || third == 4));
    }

    /// Currencies, dashes, spaces and wide digits begin with these bytes in UTF-8; letters hardly do.
    private static boolean isSignBeyondAscii(byte each) {
        return each <= (byte) 0xC2 || each == (byte) 0xE2 || each == (byte) 0xEF;
    }

    /// The longest known word with which some bytes begin, or empty.
    private static String longestWord(byte[] bytes, int from, int to) {
        String longest = "";
        for (String word : WORDS[to - from > 1 ? pairAt(bytes, from) : 0]) {
            int same = 0;
            while (same < word.length() && from + same < to && (bytes[from + same] | ' ') == word.charAt(same)) {
                same++;
            }
            longest = same == word.length() && same > longest.length() ? word : longest;
        }
        return longest;
    }

    private static int pairAt(byte[] bytes, int at) {
        return (bytes[at] & 31) << 5 | (bytes[at + 1] & 31);
    }

    private static boolean isLetter(byte each) {
        return (char) ((each | ' ') - 'a') < 26;
    }

    private static boolean isDigit(byte each) {
        return (char) (each - '0') < 10;
    }
}
