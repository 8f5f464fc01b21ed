package dev.hypha.graph;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A list of ids as one value of a job: a line of CSV.
final class ListText {
    private static final Pattern ELEMENT =
            Pattern.compile("\\G\\s*(?:\"((?:[^\"]++|\"\")*+)\"|([^,\"\\s][^,]*?))\\s*(?:,(?!\\z)|\\z)");

    private ListText() {}

    static String join(List<String> elements) {
        return elements.stream()
                .map(each -> each.matches("[\\w.@+-]+") ? each : '"' + each.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(","));
    }

    /// Returns an empty list for a text that is no list.
    static List<String> split(String text) {
        List<String> elements = new ArrayList<>();
        int end = 0;
        for (Matcher element = ELEMENT.matcher(text); element.find(); end = element.end()) {
            elements.add(
                    element.group(1) == null
                            ? element.group(2)
                            : element.group(1).replace("\"\"", "\""));
        }
        return end == text.length() ? elements : List.of();
    }
}
