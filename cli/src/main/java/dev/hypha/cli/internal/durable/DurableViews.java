package dev.hypha.cli.internal.durable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that only read.
final class DurableViews {
    private DurableViews() {}

    /// The JSON of a record, with one more field.
    private static JsonNode with(Record value, String name, Object more) {
        return ((ObjectNode) RecordJson.of(value)).set(name, RecordJson.of(more));
    }

    @Command(name = "status", description = "Counts the calls, and lists workers, pauses, schedules and limits.")
    static final class Status extends DurableCommand.Reading {
        Status(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            DurableOperator.Counts counts = operator.counts();
            Map<String, Long> calls = new LinkedHashMap<>();
            Stream.of(CallState.values())
                    .forEach(state ->
                            calls.put(DisplayText.lower(state), counts.calls().getOrDefault(state, 0L)));
            List<String> paused = operator.paused();
            List<DurableOperator.ScheduleStatus> schedules = operator.scheduleStatuses();
            Map<String, String> limits = new TreeMap<>();
            operator.limits().forEach((name, limit) -> limits.put(name, limit.toString()));
            print(
                    Map.of(
                            "calls",
                            calls,
                            "oldestDueSeconds",
                            counts.oldestDue().toMillis() / 1e3,
                            "workers",
                            counts.workers(),
                            "paused",
                            paused,
                            "schedules",
                            schedules,
                            "limits",
                            limits),
                    () -> {
                        Table facts = new Table();
                        calls.forEach((state, count) -> facts.add(state, count.toString()));
                        facts.add(
                                "oldest due",
                                counts.oldestDue().isZero() ? "-" : DisplayText.duration(counts.oldestDue()));
                        facts.add("workers", DisplayText.plain(counts.workers()));
                        facts.add("paused", DisplayText.plain(paused));
                        limits.forEach((name, limit) -> facts.add("limit " + name, limit));
                        schedules.forEach(it -> facts.add(
                                "schedule " + it.name(),
                                it.function() + " at '" + it.expression() + "' " + it.zone() + ", "
                                        + ScheduleCommands.stateOf(it)));
                        facts.print(out());
                    });
            return OK;
        }
    }

    @Command(name = "ls", aliases = "list", description = "Lists the calls, the latest first, with why they wait.")
    static final class Listing extends DurableCommand.Reading {
        @Mixin
        private SearchFilter filter = new SearchFilter();

        @Option(names = "--limit", paramLabel = "N", description = "At most so many (default: ${DEFAULT-VALUE}).")
        private int limit = 100;

        Listing(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            if (limit < 1 || limit > 1_000_000) {
                throw wrong("--limit must be from 1 to 1000000, was " + limit);
            }
            List<CallStatus> found = calls(operator, filter.search(), limit + 1);
            List<CallStatus> calls = found.subList(0, Math.min(limit, found.size()));
            Map<String, String> owners =
                    operator.owners(calls.stream().map(CallStatus::id).toList());
            print(Map.of("calls", calls, "more", found.size() > limit, "owners", owners), () -> {
                if (calls.isEmpty()) {
                    out().println(filter.isGiven() ? "no durable call fits" : "no durable calls");
                    return;
                }
                Table table = new Table("ID", "FUNCTION", "STATE", "ATTEMPT", "SUBMITTED", "OWNER", "REASON");
                calls.forEach(call -> table.add(
                        call.id(),
                        call.function(),
                        DisplayText.lower(call.state()),
                        "" + call.attempt(),
                        time(call.submitted()),
                        DisplayText.line(owners.getOrDefault(call.id(), "-")),
                        DisplayText.line(call.reason())));
                table.print(out());
                if (found.size() > limit) {
                    out().println("There are more; raise --limit.");
                }
            });
            return OK;
        }
    }

    @Command(
            name = "describe",
            description = "Shows why a call waits or has failed, and its steps, sleeps and signals.")
    static final class Describe extends DurableCommand.Reading {
        @Parameters(paramLabel = "ID", description = "The id of a call or of a step.")
        private String id = "";

        Describe(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            Optional<DurableOperator.Details> found = operator.describe(id);
            if (found.isEmpty()) {
                err().println("hypha: there is no durable call '" + DisplayText.line(id)
                        + "'; 'hypha durable ls' lists them");
                return NOT_WELL;
            }
            DurableOperator.Details details = found.get();
            Optional<String> owner =
                    Optional.ofNullable(operator.owners(List.of(id)).get(id));
            print(with(details, "owner", owner), () -> {
                facts(details, owner).print(out());
                printSteps(details);
                printWaits(details.waits(), operator);
                details.failure().ifPresent(failure -> {
                    out().println();
                    (failure.code() + " " + failure.message() + "\n" + failure.stackTrace())
                            .lines()
                            .map(DisplayText::line)
                            .forEach(out()::println);
                });
            });
            return OK;
        }

        private static Table facts(DurableOperator.Details details, Optional<String> owner) {
            CallStatus call = details.status();
            Table facts = new Table();
            BiConsumer<String, String> add = (name, value) -> {
                if (!value.isEmpty()) {
                    facts.add(name, DisplayText.line(value));
                }
            };
            add.accept("id", call.id());
            add.accept("function", call.function());
            add.accept("state", DisplayText.lower(call.state()));
            add.accept("reason", call.reason());
            add.accept(
                    call.id().startsWith("hypha:compensation/") ? "undoes" : "step of",
                    call.parent().orElse(""));
            add.accept("attempt", "" + call.attempt());
            add.accept("lost workers", details.crashes() == 0 ? "" : "" + details.crashes());
            add.accept("node", call.node().orElse(""));
            add.accept(
                    "limit",
                    call.limit()
                            .map(name -> name + " for " + call.key().orElse(""))
                            .orElse(""));
            add.accept("submitted", time(call.submitted()));
            add.accept("due", time(call.due()));
            add.accept("ended", call.ended().map(DurableCommand::time).orElse(""));
            add.accept("options", details.options());
            add.accept("owner", owner.orElse(""));
            add.accept("callers", String.join(", ", details.callers()));
            add.accept("trace", details.traceId().orElse(""));
            return facts;
        }

        private void printSteps(DurableOperator.Details details) {
            if (details.steps().isEmpty()) {
                return;
            }
            Table table = new Table("STEP", "STATE", "ID", "REASON");
            details.steps()
                    .forEach(step -> table.add(
                            step.name(),
                            DisplayText.lower(step.status().state()),
                            step.status().id(),
                            DisplayText.line(step.status().reason())));
            out().println();
            table.print(out());
            if (details.stepCount() > details.steps().size()) {
                out().println("and " + (details.stepCount() - details.steps().size())
                        + " earlier steps; 'hypha durable ls --steps-of ID' lists all, the unfinished first");
            }
        }

        /// The names of the waits for the first of several events.
        private Set<String> firsts(DurableOperator operator) {
            try {
                return operator.timeline(id).activities().stream()
                        .filter(each -> each.kind().equals("first"))
                        .map(DurableOperator.Activity::name)
                        .collect(Collectors.toSet());
            } catch (DurableException e) {
                if (e.kind() != DurableException.Kind.INVALID) {
                    throw e;
                }
                return Set.of(); // all workers are of a release that has no such waits
            }
        }

        private void printWaits(List<DurableOperator.Wait> waits, DurableOperator operator) {
            if (waits.isEmpty()) {
                return;
            }
            Set<String> firsts = waits.stream().allMatch(DurableOperator.Wait::signal) ? Set.of() : firsts(operator);
            Table table = new Table("WAIT", "KIND", "UNTIL", "STATE");
            waits.forEach(it -> table.add(
                    it.name(),
                    it.signal() ? "signal" : firsts.contains(it.name()) ? "first" : "sleep",
                    it.until().map(DurableCommand::time).orElse("-"),
                    it.received() ? "received" : it.over() ? "over" : "waiting"));
            out().println();
            table.print(out());
        }
    }

    @Command(name = "timeline", description = "Lists the steps, waits and compensations of a call with their times.")
    static final class Timeline extends DurableCommand.Reading {
        @Parameters(paramLabel = "ID", description = "The id of a call or of a step.")
        private String id = "";

        Timeline(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            DurableOperator.Timeline timeline = operator.timeline(id);
            Map<String, String> senders = operator.signalSenders(id);
            Table table = new Table("KIND", "NAME", "STATE", "BEGAN", "ENDED", "SENDER");
            timeline.activities()
                    .forEach(it -> table.add(
                            it.kind(),
                            DisplayText.line(it.name()),
                            it.state(),
                            it.began().map(DurableCommand::time).orElse("-"),
                            it.ended().map(DurableCommand::time).orElse("-"),
                            DisplayText.line(it.kind().equals("signal") ? senders.getOrDefault(it.name(), "") : "")));
            print(with(timeline, "senders", senders), () -> table.print(out()));
            return OK;
        }
    }
}
