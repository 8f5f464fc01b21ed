package dev.hypha.cluster;

import dev.hypha.spi.internal.TextFiles;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/// Removes the quotes, blanks and byte order marks that editors, shells and container files add to a value.
final class Typed {
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    /// The opening quotes, and at the same index the closing ones.
    private static final String OPENING = "\"'\u201C\u2018";
    private static final String CLOSING = "\"'\u201D\u2019";

    private Typed() {}

    /// Decodes the text of a file in one of the encodings of [TextFiles].
    ///
    /// @param otherwise the encoding for a text that is in none of them; UTF-8 if there is no other
    /// @throws IllegalArgumentException if it is in none of these encodings, with the number of the line
    static String decode(byte[] bytes, Charset otherwise) {
        TextFiles.Encoding encoding = TextFiles.encoding(bytes);
        Charset charset = encoding.charset();
        CharBuffer text = CharBuffer.allocate(bytes.length);
        if (charset.newDecoder().decode(encoding.content(bytes), text, true).isError()) {
            if (otherwise.equals(StandardCharsets.UTF_8)) {
                throw new IllegalArgumentException("line " + line(text.flip()) + " has a character that is not in "
                        + charset + "; save the file as UTF-8");
            }
            return new String(bytes, otherwise);
        }
        return text.flip().toString();
    }

    private static long line(CharBuffer before) {
        return 1 + before.chars().filter(each -> each == '\n').count();
    }

    /// Removes the blanks around a value, and quotes that no shell has removed, as in an environment file for
    /// containers or a list of arguments in YAML.
    static String clean(String value) {
        String bare = strip(value);
        int quote = bare.length() < 2 ? -1 : OPENING.indexOf(bare.charAt(0));
        boolean quoted = quote >= 0
                && bare.charAt(bare.length() - 1) == CLOSING.charAt(quote)
                && bare.indexOf(CLOSING.charAt(quote), 1) == bare.length() - 1;
        return quoted ? strip(bare.substring(1, bare.length() - 1)) : bare;
    }

    static List<String> clean(List<String> values) {
        return values.stream().map(Typed::clean).toList();
    }

    /// Also removes non-breaking spaces, which are often copied from web pages.
    private static String strip(String value) {
        int start = 0;
        int end = value.length();
        while (start < end && isBlank(value.charAt(start))) {
            start++;
        }
        while (end > start && isBlank(value.charAt(end - 1))) {
            end--;
        }
        return value.substring(start, end);
    }

    private static boolean isBlank(char each) {
        return Character.isWhitespace(each) || Character.isSpaceChar(each) || each == BYTE_ORDER_MARK;
    }

    /// Normalises a word whose letter case does not matter.
    static String word(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
