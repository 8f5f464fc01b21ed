package dev.hypha.text;

/// The numbers of one column, from [RowFields#numberColumn]. Those above a number can show that its point separates
/// thousands, as for [TextRows]. Not thread safe.
///
/// Methods throw [NumberFormatException] for a text that is no number or is ambiguous; the message continues after a
/// field's name.
public final class NumberColumn {
    private final Decimals decimals;
    private boolean hasPlain;

    NumberColumn(Decimals decimals) {
        this.decimals = decimals;
    }

    /// Returns a number with a point as its decimal sign. A text without a point or a comma is not checked.
    public String withPoint(String field) {
        if (field.indexOf('.') < 0 && field.indexOf(',') < 0) {
            hasPlain |= !field.isEmpty() && Character.isDigit(field.charAt(field.length() - 1));
            return field;
        }
        return decimals.withPoint(field);
    }

    /// As [#withPoint], for a column of whole numbers.
    public String wholeWithPoint(String field) {
        decimals.checkWhole(field, hasPlain);
        return withPoint(field);
    }
}
