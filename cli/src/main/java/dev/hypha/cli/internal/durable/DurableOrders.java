package dev.hypha.cli.internal.durable;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOperator.Order;
import dev.hypha.spi.internal.Durations;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that change calls.
final class DurableOrders {
    private DurableOrders() {}

    @Command(name = "retry", description = "Runs failed or cancelled calls again. Finished steps do not repeat.")
    static final class RetryFailed extends CallOrders.ForSelection {
        @Option(names = "--force", description = "Also if later steps or compensations may have undone work.")
        private boolean force;

        @Option(names = "--take-over", description = "First become their owner, so that they run with your rights.")
        private boolean takesOver;

        RetryFailed(Surroundings surroundings) {
            super(surroundings, "retried");
        }

        @Override
        Optional<Order> order() {
            return takesOver ? Optional.empty() : Optional.of(force ? Order.FORCE_RETRY : Order.RETRY);
        }

        @Override
        boolean give(DurableOperator operator, String id) {
            if (takesOver) {
                operator.takeOver(id);
            }
            if (force) {
                operator.forceRetry(id);
            } else {
                operator.retry(id);
            }
            return true;
        }
    }

    @Command(
            name = "take-over",
            description = "Makes you the owner of calls. Their steps and compensations then run with your rights.")
    static final class TakeOver extends CallOrders.ForCalls {
        TakeOver(Surroundings surroundings) {
            super(surroundings, "taken");
        }

        @Override
        String summary(String calls) {
            return "took over " + calls + "; a call that has failed also needs 'hypha durable retry'";
        }

        @Override
        boolean give(DurableOperator operator, String id) {
            operator.takeOver(id);
            return true;
        }
    }

    @Command(name = "cancel", description = "Cancels calls and their steps. One that runs may still succeed.")
    static final class Cancel extends CallOrders.ForSelection {
        @Option(names = "--force", description = "Also after refuseCancel, and without running a waiting parent again.")
        private boolean force;

        Cancel(Surroundings surroundings) {
            super(surroundings, "cancelled");
        }

        @Override
        Optional<Order> order() {
            return Optional.of(force ? Order.FORCE_CANCEL : Order.CANCEL);
        }

        @Override
        boolean give(DurableOperator operator, String id) {
            return force ? operator.forceCancel(id) : operator.cancel(id);
        }
    }

    @Command(name = "delete", description = "Deletes calls that have ended. Their ids can then run again.")
    static final class Delete extends CallOrders.ForCalls {
        Delete(Surroundings surroundings) {
            super(surroundings, "deleted");
        }

        @Override
        boolean give(DurableOperator operator, String id) {
            operator.delete(id);
            return true;
        }
    }

    @Command(
            name = "signal",
            description = "Gives a value to a call that awaits it, now or later.",
            footer = {
                "",
                "Exit code 0: this value counts; 1: another one came first, or it is too late; 2: wrong usage."
            })
    static final class Signal extends DurableCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The id of the call.")
        private String id = "";

        @Parameters(index = "1", paramLabel = "NAME", description = "The name that it awaits.")
        private String name = "";

        @Parameters(index = "2", paramLabel = "VALUE", description = "JSON, or else a text.")
        private String value = "";

        @Option(names = "--text", description = "The value is a text, also if it looks like JSON.")
        private boolean isText;

        @Option(
                names = "--message-key",
                paramLabel = "KEY",
                description = "Send a message of the topic NAME, which may have one for each key.")
        private Optional<String> key = Optional.empty();

        Signal(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            String json = WorkflowCommands.jsonOf(value, isText);
            boolean counts =
                    key.isPresent() ? operator.send(id, name, key.get(), json) : operator.signal(id, name, json);
            say(
                    Map.of("counts", counts),
                    counts
                            ? "sent"
                            : "not sent: '" + name + "' already has another value, or its wait or the call has ended");
            return counts ? OK : NOT_WELL;
        }
    }

    @Command(name = "reschedule", description = "Gives a call that has not started another time.")
    static final class Reschedule extends DurableCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The id of the call.")
        private String id = "";

        @Parameters(
                index = "1",
                paramLabel = "WHEN",
                description = "A delay such as 2h or 0s, or a time such as 2030-05-01T09:00+02:00.")
        private String when = "";

        Reschedule(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            Instant due;
            try {
                due = when.contains(":")
                        ? OffsetDateTime.parse(when).toInstant()
                        : operator.timeline(id).now().plus(Durations.parse(when));
            } catch (DateTimeException | IllegalArgumentException e) {
                throw wrong("'" + when
                        + "' is neither a delay such as 2h nor a time with its offset, such as 2030-05-01T09:00+02:00");
            }
            boolean moved = operator.reschedule(id, due);
            say(Map.of("moved", moved), moved ? "due at " + time(due) : "not moved: the call has started or failed");
            return moved ? OK : NOT_WELL;
        }
    }

    /// An order for one function, or for all.
    abstract static class ForFunction extends DurableCommand {
        @Parameters(
                paramLabel = "FUNCTION",
                arity = "0..1",
                description = "The whole name of a function (default: all).")
        String function = DurableOperator.ALL_FUNCTIONS;

        ForFunction(Surroundings surroundings) {
            super(surroundings);
        }

        final int printPauses(DurableOperator operator) {
            List<String> paused = operator.paused();
            say(
                    Map.of("paused", paused),
                    paused.isEmpty() ? "nothing is paused" : "paused: " + String.join(", ", paused));
            return OK;
        }
    }

    @Command(name = "pause", description = "Starts no more calls on any worker, until they are resumed.")
    static final class Pause extends ForFunction {
        Pause(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            operator.pause(function);
            if (!function.equals(DurableOperator.ALL_FUNCTIONS)
                    && calls(operator, CallQuery.ALL.ofFunction(function), 1).isEmpty()) {
                err().println("hypha: no call of '" + DisplayText.line(function)
                        + "' is listed; check that this is the function's whole name");
            }
            return printPauses(operator);
        }
    }

    @Command(name = "resume", description = "Ends a pause, or all pauses.")
    static final class Resume extends ForFunction {
        Resume(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(DurableOperator operator) {
            (function.equals(DurableOperator.ALL_FUNCTIONS) ? operator.paused() : List.of(function))
                    .forEach(operator::resume);
            return printPauses(operator);
        }
    }
}
