package dev.hypha.cli.internal.durable;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOperator.Order;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The bases of the commands that change calls by their ids, or by a filter.
final class CallOrders {
    private static final String OLDER_WORKERS = "HYP-DUR-050";

    private CallOrders() {}

    /// An order for some calls. One that is refused does not stop the others.
    abstract static class ForCalls extends DurableCommand {
        @Parameters(paramLabel = "ID", arity = "0..*", description = "The ids of the calls.")
        List<String> ids = List.of();

        @Option(names = "--failed", description = "All calls that have failed, instead of ids.")
        private boolean allFailed;

        @Mixin
        private SearchFilter filter = new SearchFilter();

        private final String done;

        ForCalls(Surroundings surroundings, String done) {
            super(surroundings);
            this.done = done;
        }

        /// Returns false if the call had already ended.
        abstract boolean give(DurableOperator operator, String id);

        String summary(String calls) {
            return done + " " + calls;
        }

        final boolean namesCalls() {
            return allFailed || filter.isGiven() || !ids.isEmpty();
        }

        /// Returns empty if the calls are named by their ids.
        final Optional<CallSearch> search() {
            CallSearch search = filter.search();
            if ((allFailed || filter.namesStates()) != ids.isEmpty()) {
                throw wrong("give the ids of calls, or --failed, --blocked or --state");
            } else if (filter.isGiven() && !ids.isEmpty()) {
                throw wrong("--function, --prefix and the other filters need --failed, --blocked or --state");
            } else if (allFailed && filter.namesStates()) {
                throw wrong("--failed means --state failed; give only one of --failed, --blocked and --state");
            }
            return Optional.of(allFailed ? search.with(search.query().in(CallState.FAILED)) : search)
                    .filter(_ -> ids.isEmpty());
        }

        @Override
        int run(DurableOperator operator) {
            // The list comes first, because a call that fails again would be found again.
            List<String> chosen = search().map(it -> calls(operator, it, Integer.MAX_VALUE).reversed().stream()
                            .map(CallStatus::id)
                            .toList())
                    .orElse(ids);
            List<String> changed = new ArrayList<>();
            Map<String, String> refused = new LinkedHashMap<>();
            CallProgress progress = new CallProgress(err(), " of " + chosen.size());
            for (String id : chosen) {
                attempt(operator, id).ifPresentOrElse(why -> refused.put(id, why), () -> changed.add(id));
                progress.advance();
            }
            return report(new DurableOperator.Applied(changed, 0, refused));
        }

        final int report(DurableOperator.Applied applied) {
            List<String> changed = applied.changed();
            applied.refused().values().forEach(why -> err().println("hypha: " + DisplayText.line(why)));
            say(
                    Map.of(done, changed, "skipped", applied.skipped(), "refused", applied.refused()),
                    summary(changed.size() == 1 ? changed.getFirst() : changed.size() + " calls")
                            + (applied.skipped() == 0
                                    ? ""
                                    : "; skipped " + applied.skipped() + " that had changed since the selection"));
            return applied.refused().isEmpty() ? OK : NOT_WELL;
        }

        private Optional<String> attempt(DurableOperator operator, String id) {
            try {
                return give(operator, id)
                        ? Optional.empty()
                        : Optional.of("the call '" + id + "' has already succeeded or been cancelled, or refuses it");
            } catch (DurableException e) {
                if (e.kind() == DurableException.Kind.UNAVAILABLE || e.kind() == DurableException.Kind.UNUSABLE) {
                    throw e;
                }
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }
    }

    /// An order that reaches each call of a filter only while it is as it was selected.
    abstract static class ForSelection extends ForCalls {
        @Option(
                names = "--save-selection",
                paramLabel = "FILE",
                description = "Change nothing: count the calls of the filter, and name them in this file.")
        private Optional<Path> saveTo = Optional.empty();

        @Option(
                names = "--selection",
                paramLabel = "FILE",
                description = "The calls of such a file, except those that have changed since. Safe to repeat.")
        private Optional<Path> saved = Optional.empty();

        ForSelection(Surroundings surroundings, String done) {
            super(surroundings, done);
        }

        /// Returns empty if the options make it more than one order for each call.
        abstract Optional<Order> order();

        @Override
        final int run(DurableOperator operator) {
            if (saved.isPresent() && (namesCalls() || saveTo.isPresent())) {
                throw wrong("--selection names the calls; leave out ids, filters and --save-selection");
            } else if (saveTo.isPresent() && !ids.isEmpty()) {
                throw wrong("--save-selection needs --failed, --blocked or --state instead of ids");
            } else if (order().isEmpty() && (saved.isPresent() || saveTo.isPresent())) {
                throw wrong("a selection cannot go with --take-over; run 'hypha durable take-over' first");
            } else if (saved.isPresent()) {
                return report(apply(operator, read(saved.get()), ""));
            }
            Optional<DurableOperator.Selection> selection =
                    search().flatMap(search -> order().flatMap(order -> select(operator, search, order)));
            if (selection.isEmpty()) {
                return super.run(operator);
            }
            return saveTo.isPresent() ? save(selection.get(), saveTo.get()) : give(operator, selection.get());
        }

        /// Returns empty if the workers are of a release that takes one call at a time.
        private Optional<DurableOperator.Selection> select(DurableOperator operator, CallSearch search, Order order) {
            try {
                return Optional.of(operator.select(search, order, Integer.MAX_VALUE, _ -> true));
            } catch (DurableException e) {
                if (!e.code().equals(OLDER_WORKERS) || saveTo.isPresent()) {
                    throw e;
                }
                return Optional.empty();
            }
        }

        private int give(DurableOperator operator, DurableOperator.Selection selection) {
            DurableOperator.Applied applied = apply(operator, selection.token(), " of " + selection.count());
            Map<String, String> refused = new LinkedHashMap<>(applied.refused());
            selection
                    .forbidden()
                    .forEach(call -> refused.put(
                            call.id(),
                            "HYP-AUTH-001 you may not do this to '" + call.id() + "'; give its id to learn the rule"));
            return report(new DurableOperator.Applied(applied.changed(), applied.skipped(), refused));
        }

        private DurableOperator.Applied apply(DurableOperator operator, String token, String total) {
            CallProgress progress = new CallProgress(err(), total);
            return operator.apply(order().orElseThrow(), token, _ -> {
                progress.advance();
                return true;
            });
        }

        private int save(DurableOperator.Selection selection, Path file) {
            try {
                Files.writeString(file, selection.token() + "\n");
            } catch (IOException e) {
                throw wrong("--save-selection cannot write " + file + ": " + e);
            }
            int forbidden = selection.forbidden().size();
            say(
                    Map.of("selected", selection.count(), "forbidden", forbidden),
                    "selected " + selection.count() + (selection.count() == 1 ? " call" : " calls")
                            + (forbidden == 0 ? "" : ", without " + forbidden + " that you may not change")
                            + "; give the order with --selection " + file);
            return OK;
        }

        private String read(Path file) {
            try {
                return Files.readString(file);
            } catch (IOException e) {
                throw wrong("--selection cannot read " + file + " (" + e + "); make it with --save-selection");
            }
        }
    }
}
