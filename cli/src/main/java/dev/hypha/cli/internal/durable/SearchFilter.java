package dev.hypha.cli.internal.durable;

import dev.hypha.durable.CallSearch;
import dev.hypha.durable.CallState;
import dev.hypha.spi.internal.Durations;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options that select the calls of a list, or of an order.
final class SearchFilter {
    @Mixin
    private DurableCommand.Filter filter = new DurableCommand.Filter();

    @Option(
            names = "--state",
            split = ",",
            paramLabel = "STATE",
            description = "Only these: delayed, queued, running, waiting, succeeded, failed, cancelled.")
    private List<CallState> states = List.of();

    @Option(names = "--blocked", description = "Only workflows that wait for other code, or a corrected signal.")
    private boolean blocked;

    @Option(
            names = "--failure",
            paramLabel = "TEXT",
            description = "Only the calls whose last failure, or a cause of it, contains this.")
    private Optional<String> failure = Optional.empty();

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            converter = PastTime.class,
            description = "Only the calls that ended, or else were submitted, since a time such as"
                    + " 2030-05-01T09:00+02:00, or 2h ago.")
    private Optional<Instant> since = Optional.empty();

    @Option(names = "--until", paramLabel = "WHEN", converter = PastTime.class, description = "The same before a time.")
    private Optional<Instant> until = Optional.empty();

    @Option(names = "--with-steps", description = "Also the steps of workflows.")
    private boolean steps;

    @Option(names = "--steps-of", paramLabel = "ID", description = "Only the steps of this call, unfinished first.")
    private Optional<String> parent = Optional.empty();

    static final class PastTime implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            try {
                return text.contains(":")
                        ? OffsetDateTime.parse(text).toInstant()
                        : Instant.now().minus(Durations.parse(text.replaceFirst(" ago$", "")));
            } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
                throw new TypeConversionException("'" + text
                        + "' is neither an age such as 2h nor a time with its offset, such as 2030-05-01T09:00+02:00");
            }
        }
    }

    boolean namesStates() {
        return !states.isEmpty() || blocked;
    }

    boolean isGiven() {
        return filter.isGiven()
                || namesStates()
                || failure.isPresent()
                || !search().equals(CallSearch.of(filter.query()));
    }

    CallSearch search() {
        return new CallSearch(
                filter.query().in(states.toArray(CallState[]::new)),
                failure.orElse(""),
                since,
                until,
                parent,
                steps,
                blocked);
    }
}
