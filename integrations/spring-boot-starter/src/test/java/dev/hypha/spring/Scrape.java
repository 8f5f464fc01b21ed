package dev.hypha.spring;

import java.util.Map;
import java.util.TreeMap;

/// Hypha's series in a response for Prometheus, without the maxima that Micrometer adds to timers.
///
/// @param series the values in millionths, because sums of times are rounded differently
record Scrape(Map<String, Long> series) {
    static Scrape of(String uri) {
        Map<String, Long> series = new TreeMap<>();
        Apps.get(uri)
                .join()
                .body()
                .lines()
                .filter(line -> line.startsWith("hypha_") && !line.contains("_max{"))
                .forEach(line -> {
                    int blank = line.lastIndexOf(' ');
                    series.put(
                            line.substring(0, blank),
                            Math.round(Double.parseDouble(line.substring(blank)) * 1e6 + 1e-4));
                });
        return new Scrape(series);
    }

    long sum(String name) {
        return series.entrySet().stream()
                        .filter(each -> each.getKey().startsWith(name + "{"))
                        .mapToLong(Map.Entry::getValue)
                        .sum()
                / 1_000_000;
    }
}
