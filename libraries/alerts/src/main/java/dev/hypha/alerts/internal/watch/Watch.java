package dev.hypha.alerts.internal.watch;

import dev.hypha.alerts.Silence;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Turns observations of a cluster into alerts. Not thread-safe.
public final class Watch {
    /// How many ended alerts are kept.
    public static final int ENDED_MAX = 200;

    /// An alert ends after so many observations without a symptom, so that one which comes and goes stays one.
    private static final int QUIET_PERIODS = 6;

    private static final int SYMPTOMS_MAX = 1_000;
    private static final int POINTS_BEFORE = 60;
    private static final int POINTS_MAX = 160;

    private final Rules rules;
    private final Outside outside;
    private final Sampler sampler = new Sampler();
    private final AllSeries series = new AllSeries();
    private final PlainRules plain;
    private final Map<String, Incident> open = new LinkedHashMap<>();
    private final Deque<Incident> ended = new ArrayDeque<>();
    private Instant last = Instant.MIN;

    /// Since when observations have come without a gap.
    private Instant watchingSince = Instant.MIN;

    /// What a new alert needs from outside. It is asked only when one is raised.
    public interface Outside {
        /// An id for the alert that begins with a symptom.
        ///
        /// @param isTaken whether this console has an alert with an id
        String idFor(Symptom symptom, Predicate<String> isTaken) throws InterruptedException;

        /// The ids of tasks that show a symptom.
        List<String> tasksOf(Symptom symptom) throws InterruptedException;
    }

    public Watch(Rules rules, Outside outside) {
        this.rules = rules;
        this.outside = outside;
        this.plain = new PlainRules(rules);
    }

    /// Takes the next observation.
    public void observe(Observation now) throws InterruptedException {
        if (now.at().isAfter(last.plus(rules.period().multipliedBy(3)).plusSeconds(10))) {
            watchingSince = now.at();
            plain.forget();
            open.values().stream().flatMap(Incident::currentSymptoms).forEach(plain::resume);
        }
        last = now.at();
        List<Symptom> symptoms = new ArrayList<>(series.add(now, sampler.sample(now)));
        symptoms.removeIf(it ->
                !rules.learned().contains(it.measured().orElseThrow().series().metric()));
        symptoms.addAll(plain.symptoms(now, sampler, series));
        symptoms.sort(Grouping.CAUSE_FIRST);

        Map<String, String> owners = new HashMap<>();
        open.values().forEach(each -> each.symptoms().forEach(it -> owners.put(it.key(), each.id())));
        Map<String, List<Symptom>> byAlert = new HashMap<>();
        for (Symptom symptom : symptoms) {
            String id = owners.get(symptom.key());
            byAlert.computeIfAbsent(id == null ? place(symptom, now.at()) : id, _ -> new ArrayList<>())
                    .add(symptom);
        }
        for (Incident before : List.copyOf(open.values())) {
            List<Symptom> current = byAlert.get(before.id());
            follow(current == null ? before : seen(before, current, now.at()), now.at());
        }
    }

    /// Finds or raises the alert of a new symptom, and returns its id.
    private String place(Symptom symptom, Instant now) throws InterruptedException {
        for (Incident each : open.values()) {
            if (Grouping.belongs(symptom, each.main())) {
                return each.id();
            }
        }
        String id = outside.idFor(
                symptom, taken -> incidents().stream().anyMatch(it -> it.id().equals(taken)));
        open.put(
                id,
                new Incident(
                        id,
                        now,
                        now,
                        false,
                        List.of(symptom),
                        Set.of(symptom.key()),
                        outside.tasksOf(symptom),
                        List.of(),
                        Optional.empty()));
        return id;
    }

    private Incident seen(Incident before, List<Symptom> current, Instant now) throws InterruptedException {
        Map<String, Symptom> all = new HashMap<>();
        before.symptoms().forEach(it -> all.put(it.key(), it));
        current.forEach(it -> all.put(it.key(), it));
        Set<String> keys = current.stream().map(Symptom::key).collect(Collectors.toSet());
        Symptom main = all.getOrDefault(before.main().key(), before.main());
        boolean isSameMain = !Grouping.replaces(current.getFirst(), main);
        // A node that is in trouble may not have answered in time.
        boolean asksAgain = before.tasks().isEmpty()
                && now.isAfter(before.raised())
                && now.isBefore(before.raised().plus(rules.period().multipliedBy(3)));
        Symptom first = isSameMain ? main : current.getFirst();
        List<Symptom> sorted = Stream.concat(
                        Stream.of(first),
                        all.values().stream()
                                .filter(it ->
                                        !it.equals(first) && (all.size() <= SYMPTOMS_MAX || keys.contains(it.key())))
                                .sorted(Grouping.CAUSE_FIRST))
                .toList();
        return new Incident(
                before.id(),
                before.raised(),
                now,
                false,
                sorted,
                keys,
                isSameMain && !asksAgain ? before.tasks() : outside.tasksOf(first),
                isSameMain ? before.points() : List.of(),
                before.silencedBy());
    }

    private void follow(Incident incident, Instant now) {
        Incident plotted = incident.main()
                .measured()
                .map(it -> incident.with(plot(incident, it)))
                .orElse(incident);
        Instant quietSince = incident.seen().isAfter(watchingSince) ? incident.seen() : watchingSince;
        if (now.isBefore(quietSince.plus(rules.period().multipliedBy(QUIET_PERIODS)))) {
            open.put(incident.id(), plotted);
            if (incident.seen().isBefore(watchingSince)) {
                incident.currentSymptoms()
                        .forEach(plain::resume); // a console that has just started has no findings yet
            }
        } else {
            open.remove(incident.id());
            keep(plotted.ended());
        }
    }

    private void keep(Incident past) {
        ended.addLast(past);
        if (ended.size() > ENDED_MAX) {
            ended.removeFirst();
        }
    }

    /// Adds the new samples to a plot, and thins it when it is full.
    private List<AlertPoint> plot(Incident incident, Symptom.Measured measured) {
        List<AlertPoint> points = new ArrayList<>(incident.points());
        boolean isLearned = incident.main().key().equals(measured.series().text());
        for (AlertPoint each : series.latest(measured.series(), points.isEmpty() ? POINTS_BEFORE : 1)) {
            if (points.isEmpty() || each.at().isAfter(points.getLast().at())) {
                points.add(
                        isLearned
                                ? each
                                : new AlertPoint(
                                        each.at(),
                                        each.value(),
                                        measured.range().low(),
                                        measured.range().high()));
            }
        }
        if (points.size() > POINTS_MAX) {
            points.remove(IntStream.range(1, points.size() - 1)
                    .boxed()
                    .min(Comparator.comparing(i -> Duration.between(
                            points.get(i - 1).at(), points.get(i + 1).at())))
                    .orElseThrow()
                    .intValue());
        }
        return List.copyOf(points);
    }

    /// Marks the open alerts that silences cover, and unmarks the others.
    public void silence(Collection<Silence> silences, Instant now) {
        List<Silence> active =
                silences.stream().filter(it -> it.until().isAfter(now)).toList();
        open.replaceAll((_, incident) -> incident.under(active));
    }

    /// The ended alerts and then the open ones, each in the order of their ends or beginnings.
    public List<Incident> incidents() {
        return Stream.concat(ended.stream(), open.values().stream()).toList();
    }

    /// How many series it watches.
    public int seriesCount() {
        return series.size();
    }

    /// The samples of some series, for [#restoreSamples].
    public byte[] samples(int from, int count) {
        return series.write(from, count);
    }

    /// Learns from stored samples.
    public void restoreSamples(byte[] samples) throws IOException {
        series.read(samples);
    }

    /// Takes over stored alerts, after the samples.
    public void restore(List<Incident> incidents, Instant now) {
        for (Incident each : incidents) {
            if (each.hasEnded()) {
                keep(each);
                continue;
            }
            open.put(each.id(), each);
            each.currentSymptoms()
                    .forEach(symptom -> symptom.measured()
                            .filter(it -> symptom.key().equals(it.series().text()))
                            .ifPresent(it -> series.resume(symptom, it, now)));
        }
    }
}
