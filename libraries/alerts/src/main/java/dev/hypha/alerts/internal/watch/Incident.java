package dev.hypha.alerts.internal.watch;

import dev.hypha.alerts.Alert;
import dev.hypha.alerts.Silence;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// An alert with all that is kept of it.
///
/// @param raised when it got its first symptom
/// @param seen when it last had one
/// @param symptoms all that it has had, each as it was last seen; the main one first
/// @param current the keys of those that it had when it was last seen
/// @param points the plot of the main symptom
public record Incident(
        String id,
        Instant raised,
        Instant seen,
        boolean hasEnded,
        List<Symptom> symptoms,
        Set<String> current,
        List<String> tasks,
        List<AlertPoint> points,
        Optional<String> silencedBy) {

    private static final int OTHERS_NAMED = 3;

    /// The symptom that is most likely the cause.
    public Symptom main() {
        return symptoms.getFirst();
    }

    /// What users see of it.
    public Alert alert() {
        Symptom main = main();
        return new Alert(
                id,
                hasEnded ? Alert.State.ENDED : Alert.State.OPEN,
                main.finding().severity(),
                main.rule(),
                main.finding().title(),
                main.finding().reason() + others(),
                main.node(),
                main.function(),
                main.measured().map(Symptom.Measured::actual),
                main.measured().map(it -> it.range().expected()),
                main.measured().map(it -> it.series().metric().unit),
                symptoms.stream()
                        .map(Symptom::since)
                        .min(Comparator.naturalOrder())
                        .orElseThrow(),
                Optional.of(seen).filter(_ -> hasEnded),
                symptoms.size(),
                String.join(" ", tasks),
                silencedBy);
    }

    private String others() {
        List<String> titles = symptoms.stream()
                .map(it -> it.finding().title())
                .distinct()
                .skip(1)
                .toList();
        return titles.isEmpty()
                ? ""
                : " Also: " + String.join("; ", titles.subList(0, Math.min(OTHERS_NAMED, titles.size())))
                        + (titles.size() > OTHERS_NAMED ? "; and " + (titles.size() - OTHERS_NAMED) + " more." : ".");
    }

    Stream<Symptom> currentSymptoms() {
        return symptoms.stream().filter(it -> current.contains(it.key()));
    }

    /// Finds the silence that covers it.
    Incident under(Collection<Silence> silences) {
        List<Optional<Silence>> covers = currentSymptoms()
                .map(symptom ->
                        silences.stream().filter(it -> covers(it, symptom)).findFirst())
                .toList();
        Optional<String> author = covers.stream().allMatch(Optional::isPresent)
                ? covers.getFirst().map(Silence::author)
                : Optional.empty();
        return new Incident(id, raised, seen, hasEnded, symptoms, current, tasks, points, author);
    }

    /// A symptom that names no node or function is taken for a consequence of the main one.
    private boolean covers(Silence silence, Symptom symptom) {
        return silence.alert().filter(it -> !it.equals(id)).isEmpty()
                && Names.matches(silence.node(), symptom.node().or(main()::node))
                && Names.matches(silence.function(), symptom.function().or(main()::function))
                && Names.matches(silence.rule(), Optional.of(symptom.rule()));
    }

    Incident ended() {
        return new Incident(id, raised, seen, true, symptoms, current, tasks, points, silencedBy);
    }

    Incident with(List<AlertPoint> plot) {
        return new Incident(id, raised, seen, hasEnded, symptoms, current, tasks, plot, silencedBy);
    }
}
