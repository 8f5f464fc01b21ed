package dev.hypha.stream.internal.plan;

import dev.hypha.stream.Delivery;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.files.Buckets;
import dev.hypha.stream.spi.TransactionalSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Checks that the sources and sinks of a job fit its program and its delivery.
public final class PlanCheck {
    private PlanCheck() {}

    /// As [#check(Plan, Delivery)], but asks no bucket again about a job that was accepted before.
    public static void check(Plan plan, Delivery delivery, boolean isAccepted) {
        Buckets.checking(isAccepted, () -> check(plan, delivery));
    }

    /// Refuses a job that cannot run, with all reasons.
    public static void check(Plan plan, Delivery delivery) {
        List<String> mistakes = new ArrayList<>();
        compare("input", plan.names("input"), "source", plan.sources().keySet(), mistakes);
        compare("output", plan.names("output"), "sink", plan.sinks().keySet(), mistakes);
        plan.refusedFolders().keySet().stream()
                .filter(name -> !plan.names("output").contains(name))
                .forEach(name -> mistakes.add(
                        "refusedTo names the output '" + name + "', but the program has " + plan.names("output")));
        refuse(StreamException.Kind.PROGRAM, mistakes, "");
        List<String> weak = new ArrayList<>();
        for (Step step : plan.steps()) {
            try {
                if (step.work() instanceof Step.Read read) {
                    plan.source(step).check(Erasure.of(read.type()));
                    if (!plan.source(step).isReplayable()) {
                        weak.add("the source of the " + step.label() + " ("
                                + plan.source(step).kind() + ") cannot be read again after a loss");
                    }
                } else if (step.work() instanceof Step.Write write) {
                    plan.sink(step).check(Erasure.of(write.type()));
                    if (!(plan.sink(step) instanceof TransactionalSink)) {
                        weak.add("the sink of the " + step.label() + " has no transactions");
                    }
                }
            } catch (IllegalArgumentException e) {
                mistakes.add(step.label() + ": " + e.getMessage());
            }
        }
        mistakes.addAll(Feedback.endless(plan));
        refuse(StreamException.Kind.PROGRAM, mistakes, "");
        if (delivery == Delivery.EXACTLY_ONCE) {
            refuse(
                    StreamException.Kind.DELIVERY,
                    weak,
                    ", so the job cannot deliver exactly once; choose at-least-once, or use files, Kafka or PostgreSQL");
        }
    }

    /// What the job's user should know although it can run.
    public static List<String> notes(Plan plan) {
        Stream<String> losses = plan.inputs().stream()
                .map(InputRules::step)
                .filter(step -> !plan.source(step).isReplayable())
                .map(step -> "the " + step.label()
                        + " cannot be read again: a lost worker loses its events since the last checkpoint");
        return Stream.of(losses, Feedback.all(plan).stream(), plan.notes().stream())
                .flatMap(notes -> notes)
                .toList();
    }

    private static void compare(
            String end, List<String> declared, String connector, Set<String> connected, List<String> mistakes) {
        if (declared.isEmpty()) {
            mistakes.add("the program has no " + end);
        }
        declared.stream()
                .filter(name -> !connected.contains(name))
                .forEach(name -> mistakes.add("the " + end + " '" + name + "' needs a " + connector));
        connected.stream()
                .filter(name -> !declared.contains(name))
                .forEach(name -> mistakes.add("the " + connector + " '" + name + "' matches no " + end
                        + " of the program, which has " + declared));
    }

    private static void refuse(StreamException.Kind kind, List<String> reasons, String remedy) {
        if (!reasons.isEmpty()) {
            throw new StreamException(kind, String.join("; ", reasons) + remedy);
        }
    }
}
