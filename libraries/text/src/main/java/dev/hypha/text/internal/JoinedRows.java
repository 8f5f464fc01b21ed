package dev.hypha.text.internal;

/// Recognizes rows that two stray quotes have made one, as `"Best of` and, some lines below, `12"`.
public final class JoinedRows {
    /// Continues after the name of a line.
    public static final String PROBLEM = "has a cell in quotes that holds whole rows, which count as its text";

    private JoinedRows() {}

    /// Whether a row has several lines, of which the first and most others would have all its cells if quotes meant
    /// nothing.
    public static boolean areIn(byte[] bytes, int from, int to, char separator, int cells) {
        int rows = 0;
        int lines = 0;
        int separators = 0;
        int lineStart = from;
        for (int at = from; at <= to; at++) {
            if (at < to && bytes[at] != '\n' && bytes[at] != '\r') {
                separators += bytes[at] == separator ? 1 : 0;
                continue;
            }
            if (lines == 0 && separators != cells - 1) {
                return false;
            }
            lines += at > lineStart ? 1 : 0;
            rows += separators == cells - 1 ? 1 : 0;
            separators = 0;
            lineStart = at + 1;
        }
        return rows > 1 && 2 * rows > lines && cells > 1;
    }
}
