package dev.hypha.graph.internal;

import java.io.IOException;
import java.io.Writer;
import java.util.Locale;
import java.util.regex.Pattern;

/// The names and lines of results, in folders and in buckets.
public final class ResultLines {
    public static final String COMPLETE = "_SUCCESS";
    public static final String STAGING = ".staging";
    public static final Pattern NAME = Pattern.compile("part-(\\d{5,})");

    private ResultLines() {}

    public static String name(int partition) {
        return String.format(Locale.ROOT, "part-%05d", partition);
    }

    public static void write(Writer out, long vertex, Object value) throws IOException {
        out.write(Long.toString(vertex));
        out.write(' ');
        out.write(value.toString());
        out.write('\n');
    }
}
