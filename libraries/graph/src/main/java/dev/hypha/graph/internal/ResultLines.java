package dev.hypha.graph.internal;

import java.lang.reflect.Array;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The names and texts of results, in folders and in buckets.
public final class ResultLines {
    public static final String COMPLETE = "_SUCCESS";
    public static final String STAGING = ".staging";

    /// The file that a folder has once a job has published there.
    public static final String LOCK = STAGING + "/lock";

    /// Says which parts in a bucket are those of graph jobs: a version, their number, and the job that began to
    /// publish last.
    public static final String OWNER = STAGING + "/owner";

    public static final Pattern NAME = Pattern.compile("part-(\\d{5,})");

    private ResultLines() {}

    public static String name(int partition) {
        return String.format(Locale.ROOT, "part-%05d", partition);
    }

    /// The default text of a value.
    public static String textOf(@Nullable Object value) {
        return value != null && value.getClass().isArray()
                ? IntStream.range(0, Array.getLength(value))
                        .mapToObj(at -> textOf(Array.get(value, at)))
                        .collect(Collectors.joining(",", "[", "]"))
                : String.valueOf(value);
    }
}
