package dev.hypha.testkit;

import dev.hypha.annotations.DistributedFunction;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Functions with common types of arguments and results. The contract suites use them to check that values arrive
/// unchanged.
final class ValueFunctions {
    private ValueFunctions() {}

    @DistributedFunction
    static ZonedDateTime echoTime(ZonedDateTime time) {
        return time;
    }

    @DistributedFunction
    static Locale echoLocale(Locale locale) {
        return locale;
    }

    @DistributedFunction
    static List<String> echoTexts(List<String> texts) {
        return texts;
    }

    @DistributedFunction
    static List<@Nullable String> withNull() {
        return Stream.of("a", null).toList();
    }

    @DistributedFunction
    static Set<String> names() {
        return new TreeMap<>(Map.of("a", 1, "b", 2)).keySet();
    }

    @DistributedFunction
    static Collection<Integer> values() {
        return new TreeMap<>(Map.of("a", 1, "b", 2)).values();
    }

    @DistributedFunction
    static List<Integer> newestFirst() {
        return List.of(1, 2, 3).reversed();
    }

    @DistributedFunction
    static Map<Boolean, List<Integer>> parts() {
        return Stream.of(1, 2, 3).collect(Collectors.partitioningBy(each -> each > 1));
    }

    @DistributedFunction
    static SortedMap<String, Integer> ignoringCase() {
        SortedMap<String, Integer> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put("Accept", 1);
        return headers;
    }

    @DistributedFunction
    static Set<String> seen() {
        return new ConcurrentHashMap<>(Map.of("a", 1)).keySet();
    }

    @DistributedFunction
    static SortedMap<String, Integer> byLength() {
        return new TreeMap<>(Comparator.comparingInt(String::length));
    }

    @DistributedFunction
    static int size(String probe, SortedMap<String, Integer> map) {
        Probe.named(probe).mark("ran");
        return map.size();
    }
}
