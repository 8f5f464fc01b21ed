package dev.hypha.cli.internal.durable;

import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.durable.CallState;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOperator.ScheduleStatus;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands of `hypha durable schedule`.
final class ScheduleCommands {
    private ScheduleCommands() {}

    static CommandLine tree(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("ls", _ -> new Listing(surroundings))
                .alias("list", "ls")
                .add("pause", _ -> new Pause(surroundings))
                .add("resume", _ -> new Resume(surroundings))
                .add("trigger", _ -> new Trigger(surroundings))
                .add("backfill", _ -> new Backfill(surroundings))
                .add("remove", _ -> new Remove(surroundings))
                .add("take-over", _ -> new TakeOver(surroundings))
                .below(new CommandLine(new Schedules()));
    }

    @Command(name = "schedule", description = "Lists, pauses, resumes, triggers, backfills and removes schedules.")
    private static final class Schedules extends Help {}

    static String stateOf(ScheduleStatus schedule) {
        return schedule.pausedSince()
                .map(since -> "paused since " + DurableCommand.time(since))
                .orElse("next " + DurableCommand.time(schedule.next()));
    }

    @Command(
            name = "ls",
            aliases = "list",
            description = "Lists the schedules, with their pauses, last runs and owners.")
    static final class Listing extends DurableCommand.Reading {
        Listing(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            List<ScheduleStatus> schedules = operator.scheduleStatuses();
            print(Map.of("schedules", schedules), () -> {
                if (schedules.isEmpty()) {
                    out().println("no schedules");
                    return;
                }
                Table table = new Table("NAME", "TIMES", "ZONE", "FUNCTION", "STATE", "LAST RUN", "OWNER");
                schedules.forEach(it -> table.add(
                        it.name(),
                        it.expression(),
                        it.zone(),
                        it.function(),
                        stateOf(it),
                        it.lastId().orElse("-"),
                        DisplayText.line(it.owner().orElse("-"))));
                table.print(out());
            });
            return OK;
        }
    }

    /// An order for one schedule.
    abstract static class ForSchedule extends DurableCommand {
        @Parameters(paramLabel = "NAME", description = "The name of the schedule.")
        String name = "";

        ForSchedule(Surroundings surroundings) {
            super(surroundings);
        }

        final int sayChanged(boolean changed, String text) {
            say(Map.of("changed", changed), text);
            return OK;
        }
    }

    @Command(
            name = "pause",
            description = "Stops its occurrences and backfills, also after restarts. A run already submitted goes on.")
    static final class Pause extends ForSchedule {
        Pause(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            boolean changed = operator.pauseSchedule(name);
            return sayChanged(changed, changed ? "paused " + name : name + " was already paused");
        }
    }

    @Command(name = "resume", description = "Ends its pause. The occurrences until now are skipped.")
    static final class Resume extends ForSchedule {
        Resume(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            boolean changed = operator.resumeSchedule(name);
            return sayChanged(
                    changed,
                    changed
                            ? "resumed " + name + "; 'hypha durable schedule backfill' runs what the pause has skipped"
                            : name + " was not paused");
        }
    }

    @Command(name = "trigger", description = "Runs it once now, also while it is paused, unless a run has not ended.")
    static final class Trigger extends ForSchedule {
        Trigger(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            String id = operator.triggerSchedule(name);
            say(Map.of("id", id), "submitted " + id);
            return OK;
        }
    }

    @Command(
            name = "backfill",
            description = "Runs up to 1000 past occurrences, one at a time. Those still stored do not run again.",
            footer = {"", "Example:", "  hypha durable schedule backfill nightly --from 2026-05-01T00:00+02:00"})
    static final class Backfill extends ForSchedule {
        @Option(
                names = "--from",
                required = true,
                paramLabel = "TIME",
                description = "The first time, inclusive, with its offset.")
        private String from = "";

        @Option(names = "--to", paramLabel = "TIME", description = "The last time, inclusive (default: now).")
        private Optional<String> to = Optional.empty();

        Backfill(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            DurableOperator.Backfill runs = operator.backfillSchedule(
                    name, parse("--from", from), to.map(it -> parse("--to", it)).orElse(Instant.MAX));
            print(runs, () -> {
                if (runs.submitted().isEmpty() && runs.known().isEmpty()) {
                    out().println(name + " has no past occurrence in that time");
                    return;
                }
                out().println("runs submitted: " + runs.submitted().size() + ", stored already: "
                        + runs.known().size() + "; see 'hypha durable ls --prefix hypha:schedule/" + name + "/'");
                runs.submitted().stream()
                        .findFirst()
                        .flatMap(operator::describe)
                        .map(DurableOperator.Details::status)
                        .filter(first -> first.state() == CallState.QUEUED)
                        .ifPresent(first -> out().println("the first is queued: " + DisplayText.line(first.reason())));
            });
            return OK;
        }

        private Instant parse(String option, String text) {
            try {
                return OffsetDateTime.parse(text).toInstant();
            } catch (DateTimeException e) {
                throw wrong(option + " must be a time with its offset, such as 2026-05-01T00:00+02:00 or"
                        + " 2026-05-01T00:00Z, was '" + text + "'");
            }
        }
    }

    @Command(name = "take-over", description = "Makes you its owner, so that its runs have your rights.")
    static final class TakeOver extends ForSchedule {
        TakeOver(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            operator.takeOverSchedule(name);
            return sayChanged(true, "took over " + name);
        }
    }

    @Command(name = "remove", description = "Removes it, and cancels the waiting runs of its backfills.")
    static final class Remove extends ForSchedule {
        Remove(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            operator.removeSchedule(name);
            return sayChanged(true, "removed " + name + "; a program that defines it at its start brings it back");
        }
    }
}
