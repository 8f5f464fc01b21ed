package dev.hypha.alerts.internal.watch;

import dev.hypha.console.spi.Finding;
import java.time.Duration;
import java.util.Comparator;
import java.util.Set;

/// Decides which symptoms are one alert, and which of them is its main one.
final class Grouping {
    private static final Comparator<Symptom> WORST_AND_NARROWEST = Comparator.<Symptom, Finding.Severity>comparing(
                    it -> it.finding().severity())
            .thenComparing(it -> it.node().isEmpty())
            .thenComparing(it -> it.function().isEmpty());

    /// The likely cause first: the worst, then one that singles out a node, then a function. A slow function slows
    /// its callers by a smaller factor.
    static final Comparator<Symptom> CAUSE_FIRST = WORST_AND_NARROWEST
            .thenComparingDouble(it -> -slowdown(it))
            .thenComparing(Symptom::since)
            .thenComparing(Symptom::key);

    /// Symptoms that begin within this time may be one event, even if they name different things.
    private static final Duration TOGETHER = Duration.ofMinutes(2);

    /// An alert takes symptoms of its node or function that begin within this time. Later ones are news.
    private static final Duration RELATED = Duration.ofMinutes(15);

    private static final Set<String> UNREACHABLE = Set.of("node-down", "node-fenced", "node-silent");

    private Grouping() {}

    private static double slowdown(Symptom symptom) {
        return symptom.measured()
                .filter(it -> symptom.rule().equals(Metric.DURATION.rule()))
                .map(it -> it.actual() / it.range().expected())
                .orElse(1.0);
    }

    /// Whether a symptom is clearly a likelier cause than the main one. Noise must not make the two take turns.
    static boolean replaces(Symptom symptom, Symptom main) {
        int order = WORST_AND_NARROWEST.compare(symptom, main);
        return order < 0 || (order == 0 && slowdown(symptom) > 1.5 * slowdown(main));
    }

    /// Whether a symptom belongs to the alert with a main one.
    static boolean belongs(Symptom symptom, Symptom main) {
        Duration apart = Duration.between(main.since(), symptom.since()).abs();
        boolean sameNode = symptom.node().isPresent() && symptom.node().equals(main.node());
        boolean sameFunction =
                symptom.function().isPresent() && symptom.function().equals(main.function());
        if (apart.compareTo(RELATED) <= 0 && (sameNode || sameFunction)) {
            return true;
        }
        if (apart.compareTo(TOGETHER) > 0) {
            return false;
        }
        return (UNREACHABLE.contains(symptom.rule()) && UNREACHABLE.contains(main.rule())) // a partition
                || mayFollowFrom(symptom, main)
                || mayFollowFrom(main, symptom);
    }

    /// Trouble all over the cluster may come from any cause that is at least as bad, as when callers wait for a slow
    /// function. A function that fails is news of its own, unless nodes are gone.
    private static boolean mayFollowFrom(Symptom effect, Symptom cause) {
        if (effect.rule().equals(Metric.LOAD.rule())) {
            return cause.node().isPresent(); // calls avoid a node that is slow or gone
        }
        return effect.node().isEmpty()
                && (UNREACHABLE.contains(cause.rule())
                        || (effect.finding().severity() != Finding.Severity.FAILING
                                && cause.finding()
                                                .severity()
                                                .compareTo(effect.finding().severity())
                                        <= 0));
    }
}
