package dev.hypha.stream.internal.driver;

import dev.hypha.stream.internal.plan.Step;
import dev.hypha.stream.internal.state.Checkpoint;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.internal.worker.Round;
import dev.hypha.stream.spi.Source;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A finished round, with the reports of all workers.
record Barrier(Round round, List<Report> reports) {
    boolean hasRead() {
        return round.pace().readMillis() > 0;
    }

    Report.OfInput input(int index) {
        return reports.stream()
                .map(report -> report.inputs().get(index))
                .reduce(Report.OfInput::merge)
                .orElseThrow();
    }

    Stream<Report.OfStep> step(int index) {
        return reports.stream().map(report -> report.steps().get(index));
    }

    Checkpoint.Totals totals(Step step, Checkpoint base) {
        return step(step.index())
                .map(Report.OfStep::totals)
                .reduce(base.totals().getOrDefault(step.label(), Checkpoint.Totals.ZERO), Checkpoint.Totals::plus);
    }

    Stream<Report.OfOutput> outputs() {
        return reports.stream().flatMap(report -> report.outputs().stream());
    }

    /// What all outputs allow. Before the first round, that is not known.
    Report.Flow flow() {
        return outputs()
                .map(Report.OfOutput::flow)
                .max(Comparator.naturalOrder())
                .orElse(Report.Flow.VERIFYING);
    }

    long waiting() {
        return outputs().mapToLong(Report.OfOutput::waiting).sum();
    }

    boolean isUnfinished() {
        return reports.stream().anyMatch(Report::isUnfinished);
    }

    boolean hasBacklog() {
        return reports.stream()
                .flatMap(report -> report.inputs().stream())
                .anyMatch(input -> input.supply() == Source.Supply.MORE);
    }

    /// Numbers of which one changes with each event, fired window or timer, and published result.
    List<Long> activity() {
        return Stream.concat(
                        Stream.of(waiting()),
                        reports.stream()
                                .flatMap(report -> report.steps().stream())
                                .flatMap(step -> Stream.of(
                                        step.totals().in(),
                                        step.totals().out(),
                                        step.totals().aside(),
                                        step.nextDue())))
                .toList();
    }
}
