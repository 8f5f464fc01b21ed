package dev.hypha.alerts.internal.watch;

import dev.hypha.NodeId;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.KeyedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Turns findings and passed thresholds into symptoms, when they have lasted long enough.
final class PlainRules {
    /// Older nodes do not count successes. Their functions need so many failures in the five minutes of a finding.
    private static final int FAILURES_WITHOUT_SHARE = 20;

    private final Rules rules;
    private Map<String, Instant> since = new HashMap<>();

    private record Candidate(Symptom symptom, Duration least) {}

    PlainRules(Rules rules) {
        this.rules = rules;
    }

    List<Symptom> symptoms(Observation now, Sampler sampler, AllSeries series) {
        List<Candidate> candidates = new ArrayList<>();
        for (KeyedFinding each : now.findings()) {
            Duration least = rules.findings().get(each.rule());
            if (least != null) {
                symptom(each, now, sampler).ifPresent(it -> candidates.add(new Candidate(it, least)));
            }
        }
        for (Threshold threshold : rules.thresholds()) {
            series.current(now.at())
                    .flatMap(each -> threshold.check(each, now.at()).stream())
                    .forEach(it -> candidates.add(new Candidate(it, threshold.least())));
        }
        Map<String, Instant> lasting = new HashMap<>();
        List<Symptom> symptoms = new ArrayList<>();
        for (Candidate each : candidates) {
            Symptom it = each.symptom;
            Instant began = since.getOrDefault(it.key(), now.at());
            // Half a period, because observations are not exactly a period apart.
            if (lasting.put(it.key(), began) == null
                    && !began.plus(each.least)
                            .minus(rules.period().dividedBy(2))
                            .isAfter(now.at())) {
                symptoms.add(
                        new Symptom(it.key(), it.rule(), it.finding(), it.node(), it.function(), began, it.measured()));
            }
        }
        since = lasting;
        return symptoms;
    }

    private static Optional<Symptom> symptom(KeyedFinding found, Observation now, Sampler sampler) {
        Optional<String> node = found.node().map(NodeId::name);
        Optional<Symptom.Measured> measured = Optional.empty();
        Finding finding = found.finding();
        if (found.rule().equals(Rules.FAILS) && found.function().isPresent()) {
            Map<String, Double> shares =
                    sampler.failing(found.function().get(), now.reports().keySet());
            if (shares.isEmpty() && !(now.hasOlderNodes() && found.count() >= FAILURES_WITHOUT_SHARE)) {
                return Optional.empty();
            }
            node = shares.keySet().stream().findFirst().filter(_ -> shares.size() == 1);
            finding = new Finding(
                    finding.severity(),
                    finding.title() + node.map(it -> " on " + it).orElse(""),
                    finding.reason(),
                    finding.link());
            measured = shares.values().stream()
                    .max(Comparator.naturalOrder())
                    .map(share -> new Symptom.Measured(
                            SeriesKey.ofFunction(
                                    Metric.FAILURES, found.function().get()),
                            share,
                            new Range(0, 0, FailureRate.SHARE)));
        }
        return Optional.of(new Symptom(found.key(), found.rule(), finding, node, found.function(), now.at(), measured));
    }

    /// Goes on with a symptom that was open before a restart or a gap.
    void resume(Symptom symptom) {
        since.put(symptom.key(), symptom.since());
    }

    /// Forgets how long findings have lasted, because nobody has looked for a while.
    void forget() {
        since.clear();
    }
}
