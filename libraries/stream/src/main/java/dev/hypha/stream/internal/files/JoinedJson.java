package dev.hypha.stream.internal.files;

import dev.hypha.stream.internal.files.values.Words;

/// Divides a line such as `{...}{...}`, as Amazon's Firehose writes it, into its objects.
final class JoinedJson {
    private JoinedJson() {}

    /// The position behind the first object if another follows in its line; otherwise as [Lines#end].
    static int rowEnd(byte[] bytes, int from, int to) {
        // Most lines have no `}{`, and need no exact look.
        int at = Words.indexOf(bytes, from, to, '\n', '\r', '}');
        while (at < to && bytes[at] == '}') {
            if (opens(bytes, at + 1, to)) {
                return exactEnd(bytes, from, to);
            }
            at = Words.indexOf(bytes, at + 1, to, '\n', '\r', '}');
        }
        return at;
    }

    private static int exactEnd(byte[] bytes, int from, int to) {
        boolean isInString = false;
        boolean isEscaped = false;
        int depth = 0;
        for (int at = opens(bytes, from, to) ? from : to; at < to && bytes[at] != '\n' && bytes[at] != '\r'; at++) {
            byte sign = bytes[at];
            if (isInString) {
                isInString = isEscaped || sign != '"';
                isEscaped = !isEscaped && sign == '\\';
            } else if (sign == '"') {
                isInString = true;
            } else if (sign == '{') {
                depth++;
            } else if (sign == '}' && --depth == 0 && opens(bytes, at + 1, to)) {
                return at + 1;
            }
        }
        return Lines.PLAIN.end(bytes, from, to);
    }

    private static boolean opens(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && (bytes[at] == ' ' || bytes[at] == '\t')) {
            at++;
        }
        return at < to && bytes[at] == '{';
    }
}
