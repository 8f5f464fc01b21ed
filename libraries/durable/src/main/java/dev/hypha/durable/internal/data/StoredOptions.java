package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hypha.Call;
import dev.hypha.RetryPolicy;
import dev.hypha.RetryRules;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The options of a call that do not decide who claims it.
///
/// @param timeout the limit of each run. It covers the time limit, because older workers know only this field
/// @param ancestorLanes the lanes that the ancestors of a step hold
/// @param timeLimit the time limit of the call
/// @param progressTimeout how long an attempt may go without progress. Older workers ignore it
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record StoredOptions(
        Optional<String> name,
        Optional<Duration> timeout,
        Optional<Retries> retries,
        Optional<List<String>> ancestorLanes,
        Optional<Duration> timeLimit,
        Optional<Duration> progressTimeout) {
    private static final String EMPTY_JSON = "{}";
    private static final StoredOptions EMPTY = new StoredOptions(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /// The parts of [RetryRules] that are data.
    public record Retries(
            RetryPolicy policy,
            List<String> except,
            boolean evenIfChildrenGaveUp,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean evenAfterTimeout) {
        RetryRules rules() {
            RetryRules rules = RetryRules.of(policy);
            rules = except.isEmpty() ? rules : rules.except(except.toArray(String[]::new));
            rules = evenAfterTimeout ? rules.evenAfterTimeout() : rules;
            return evenIfChildrenGaveUp ? rules.evenIfChildrenGaveUp() : rules;
        }
    }

    static String write(Call<?> call, List<String> ancestorLanes) {
        RetryRules rules = call.retries();
        boolean plain = rules.policy().equals(RetryPolicy.NEVER)
                && rules.exceptedClassNames().isEmpty();
        StoredOptions options = new StoredOptions(
                call.name(),
                runLimit(call),
                plain
                        ? Optional.empty()
                        : Optional.of(new Retries(
                                rules.policy(),
                                rules.exceptedClassNames(),
                                rules.retriesIfChildrenGaveUp(),
                                rules.retriesAfterTimeout())),
                ancestorLanes.isEmpty() ? Optional.empty() : Optional.of(ancestorLanes),
                call.timeLimit(),
                Optional.empty());
        return options.equals(EMPTY) ? EMPTY_JSON : Json.write(options);
    }

    /// Reads the column `options`.
    ///
    /// @throws IllegalArgumentException if the text is damaged
    public static StoredOptions read(String json) {
        return json.equals(EMPTY_JSON) ? EMPTY : Json.read(json, StoredOptions.class);
    }

    /// Reads one option, and parses only a text that may have it.
    public static Optional<Duration> progressTimeoutIn(String json) {
        return json.contains("progressTimeout") ? read(json).progressTimeout() : Optional.empty();
    }

    /// Adds the one option that is no part of a [Call].
    public static EncodedCall withProgressTimeout(EncodedCall call, Optional<Duration> added) {
        if (added.isEmpty()) {
            return call;
        }
        StoredOptions it = read(call.options());
        StoredOptions options =
                new StoredOptions(it.name, it.timeout, it.retries, it.ancestorLanes, it.timeLimit, added);
        return new EncodedCall(call.kind(), Json.write(options), call.arguments());
    }

    Optional<Duration> within() {
        return timeout.filter(_ -> !timeout.equals(timeLimit));
    }

    <R> Call<R> applyTo(Call<R> bare) {
        Call<R> call = name.isPresent() ? bare.named(name.get()) : bare;
        call = timeLimit.isPresent() ? call.timeLimit(timeLimit.get()) : call;
        call = within().isPresent() ? call.within(within().get()) : call;
        return retries.isPresent() ? call.retrying(retries.get().rules()) : call;
    }

    /// How long a run may take: `within` and `timeLimit` both count from its start.
    public static Optional<Duration> runLimit(Call<?> call) {
        return Stream.concat(call.timeout().stream(), call.timeLimit().stream()).min(Comparator.naturalOrder());
    }
}
