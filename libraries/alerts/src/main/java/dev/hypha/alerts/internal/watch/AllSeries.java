package dev.hypha.alerts.internal.watch;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The series of a cluster, and their symptoms.
final class AllSeries {
    /// A series without a sample for so long has no symptom, and is nobody's peer.
    private static final Duration CURRENT = Duration.ofMinutes(5);

    private static final Duration KEPT = Duration.ofDays(8);

    /// Nodes often come back under new names.
    private static final Duration KEPT_WITHOUT_NODE = Duration.ofHours(1);

    private static final byte VERSION = 1;

    private final Map<SeriesKey, WatchedSeries> all = new LinkedHashMap<>();
    private final Map<String, Instant> nodesSeen = new HashMap<>();

    /// Takes the new samples, and returns the symptoms of all series.
    List<Symptom> add(Observation now, Map<SeriesKey, Double> samples) {
        now.reports().keySet().forEach(node -> nodesSeen.put(node, now.at()));
        Map<SeriesKey, List<WatchedSeries>> families = families(now.at());
        Map<SeriesKey, Peers> peers = new HashMap<>();
        families.forEach((key, family) -> {
            if (key.metric() == Metric.DURATION) {
                peers.put(key, new Peers(family));
            }
        });
        samples.forEach((key, value) -> {
            WatchedSeries series = all.computeIfAbsent(key, WatchedSeries::new);
            Peers others = isCurrent(series, now.at()) ? peers.get(key.onAnyNode()) : null;
            series.add(
                    now.at(),
                    value,
                    others == null
                            ? WatchedSeries.Others.NONE
                            : new WatchedSeries.Others(
                                    others.medianWithout(series).orElse(Double.NaN), others.chance()));
        });
        forget(now.at());
        List<Symptom> symptoms = new ArrayList<>();
        families.values().forEach(family -> {
            long bad = family.stream().filter(WatchedSeries::isBad).count();
            boolean areMostBad = bad > 1 && 2 * bad > family.size();
            family.stream()
                    .filter(WatchedSeries::isBad)
                    .forEach(each -> each.symptom(areMostBad || (bad > 1 && each.isLikeOthers()))
                            .ifPresent(symptoms::add));
        });
        return symptoms;
    }

    /// The current series, with those together that differ only in their node.
    private Map<SeriesKey, List<WatchedSeries>> families(Instant now) {
        Map<SeriesKey, List<WatchedSeries>> families = new LinkedHashMap<>();
        for (WatchedSeries series : all.values()) {
            if (isCurrent(series, now)) {
                families.computeIfAbsent(series.key().onAnyNode(), _ -> new ArrayList<>())
                        .add(series);
            } else {
                series.fallSilent();
            }
        }
        return families;
    }

    private static boolean isCurrent(WatchedSeries series, Instant now) {
        return series.recent().size() > 0 && series.last().isAfter(now.minus(CURRENT));
    }

    private void forget(Instant now) {
        Instant oldest = now.minus(KEPT);
        Instant oldestNode = now.minus(KEPT_WITHOUT_NODE);
        all.values()
                .removeIf(series -> series.last().isBefore(oldest)
                        || series.key()
                                .node()
                                .filter(node -> nodesSeen
                                        .computeIfAbsent(node, _ -> now)
                                        .isBefore(oldestNode))
                                .isPresent());
        nodesSeen.values().removeIf(seen -> seen.isBefore(oldestNode));
    }

    /// The series that have had a sample lately.
    Stream<WatchedSeries> current(Instant now) {
        return all.values().stream().filter(series -> isCurrent(series, now));
    }

    List<AlertPoint> latest(SeriesKey key, int count) {
        return Optional.ofNullable(all.get(key))
                .map(it -> it.recent().latest(count))
                .orElse(List.of());
    }

    void resume(Symptom symptom, Symptom.Measured measured, Instant now) {
        WatchedSeries series = all.computeIfAbsent(measured.series(), WatchedSeries::new);
        if (series.recent().size() == 0) {
            series.add(now, measured.actual(), WatchedSeries.Others.NONE);
        }
        series.resume(symptom.since(), measured, now);
    }

    int size() {
        return all.size();
    }

    /// The samples of some of the series, as bytes.
    byte[] write(int from, int count) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        List<WatchedSeries> some = all.values().stream().skip(from).limit(count).toList();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeInt(some.size());
            for (WatchedSeries series : some) {
                series.write(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    void read(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        byte version = in.readByte();
        if (version != VERSION) {
            throw new IOException("the samples have version " + version + ", and this release reads " + VERSION);
        }
        for (int left = in.readInt(); left > 0; left--) {
            WatchedSeries series = WatchedSeries.read(in);
            all.put(series.key(), series);
        }
    }
}
