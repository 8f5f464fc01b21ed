package dev.hypha.text.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Reads the names of folders such as `day=2026-03-01`.
public final class PathPartitions {
    /// The key of the folders into which a stream sorts its results.
    public static final String DAY = "day";

    private static final Pattern RESULT =
            Pattern.compile("(?s)(?:.*/)?" + DAY + "=([^/]+)/[^/]+\\.[0-9]+\\.\\1-[0-9T]{10}[^/]+");

    private PathPartitions() {}

    /// The values in the path of a folder, by their keys in lower case. A key that occurs twice has an empty value.
    public static Map<String, String> of(String folder) {
        Map<String, String> values = new TreeMap<>();
        for (String name : folder.split("/", -1)) {
            String[] pair = name.split("=", -1);
            if (pair.length == 2 && !pair[0].isEmpty()) {
                values.merge(pair[0].toLowerCase(Locale.ROOT), value(pair[1]), (_, _) -> "");
            }
        }
        return values;
    }

    /// What stands behind the `=`; empty for NULL.
    public static String value(String written) {
        return written.matches("NULL|__HIVE_DEFAULT_PARTITION__") ? "" : decoded(written);
    }

    static String decoded(String written) {
        return URLDecoder.decode(
                written.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }

    /// Whether a stream has written this file into the folder of a day, which its name then repeats.
    public static boolean isResultOfDay(String path) {
        return RESULT.matcher(path).matches();
    }
}
