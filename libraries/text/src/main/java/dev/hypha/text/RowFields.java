package dev.hypha.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Divides single rows into fields by the rules of [TextRows], for readers that find the rows themselves. No row
/// changes how another one is read. Not thread safe.
public final class RowFields {
    private final RowBuffer row;
    private final Separator separator;
    private final Optional<Character> decimal;

    /// Creates a divider.
    ///
    /// @param separator the separator between fields
    /// @param decimal the decimal sign, if the user has set it
    public RowFields(Separator separator, Optional<Character> decimal) {
        this(separator, decimal, true);
    }

    /// Creates a divider for which a quote may be a character like any other.
    ///
    /// @param hasQuotes whether quotes enclose fields
    public RowFields(Separator separator, Optional<Character> decimal, boolean hasQuotes) {
        this.row = new RowBuffer(separator);
        row.quoteBy(hasQuotes ? Quotes.DOUBLED : Quotes.NONE);
        this.separator = separator;
        this.decimal = decimal;
    }

    /// Divides a row of UTF-8 without its line end. Bytes that are not UTF-8 become U+FFFD.
    ///
    /// @return the fields without blanks and quotes around them; none if the row has only separators
    /// @throws IllegalArgumentException if a quote is not closed, or text follows it
    public List<String> split(byte[] bytes, int from, int length) {
        if (!row.load(bytes, from, length)) {
            return new ArrayList<>();
        }
        if (row.hasStrayQuote()) {
            throw new IllegalArgumentException(
                    "a quote is not closed, or closed before its field ends; double the quotes within quotes");
        }
        List<String> fields = new ArrayList<>(row.size());
        for (int field = 0; field < row.size(); field++) {
            String text = new String(row.bytes(), row.begin(field), row.end(field) - row.begin(field), UTF_8);
            fields.add(row.isQuoted(field) ? text.replace("\"\"", "\"") : Texts.trimmed(text));
        }
        return fields;
    }

    /// Returns a number with a point as its decimal sign, and with all its digits.
    ///
    /// @throws NumberFormatException if it is no number, or ambiguous; the message continues after a field's name
    public String withPoint(String field) {
        return new Decimals(decimal, separator).withPoint(field);
    }

    /// Creates a reader for the numbers of one column of one file.
    public NumberColumn numberColumn() {
        return new NumberColumn(new Decimals(decimal, separator));
    }

    /// Reads a whole number as [TextRows#wholeNumber] does.
    ///
    /// @throws NumberFormatException if it is none; the message continues after a field's name
    public static long wholeNumber(String field) {
        try {
            return Long.parseLong(field);
        } catch (NumberFormatException e) {
            return Numbers.whole(field);
        }
    }

    /// Formats a text for messages: on one line, shortened, and with invisible characters made visible.
    public static String shown(String text) {
        return Texts.shown(text);
    }
}
