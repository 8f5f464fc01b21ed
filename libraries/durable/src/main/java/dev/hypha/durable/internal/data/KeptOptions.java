package dev.hypha.durable.internal.data;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.spi.NeedResources;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Gives the next call of a workflow those options of the current one that it does not set itself.
///
/// The store does not tell a need or a time limit that was given from one that the function declared then. So of the
/// stored and today's declared value the more cautious one counts: a deployment can raise it, and none is lost.
public final class KeptOptions {
    private KeptOptions() {}

    /// Encodes the next call.
    ///
    /// @throws dev.hypha.durable.DurableException if it cannot be stored
    public static EncodedCall withAll(Call<?> next, EncodedCall current, CallHost host) {
        StoredOptions stored = StoredOptions.read(current.options());
        EncodedCall encoded =
                EncodedCall.of(withOptions(next, stored), stored.ancestorLanes().orElse(List.of()), host);
        CallKind own = encoded.kind();
        Placement.Rules rules = rulesOf(next, current.kind().readPlacement().rules());
        CallKind kind = new CallKind(
                own.functionId(),
                own.function(),
                next.hasPriority() ? own.priority() : current.kind().priority(),
                rules.equals(Placement.Rules.NONE) ? "" : Json.write(rules),
                own.unit());
        return StoredOptions.withProgressTimeout(
                new EncodedCall(kind, encoded.options(), encoded.arguments()), stored.progressTimeout());
    }

    /// Encodes the next call as the fifth release does.
    ///
    /// @throws dev.hypha.durable.DurableException if it cannot be stored
    public static EncodedCall withRetries(Call<?> next, EncodedCall current, CallHost host) {
        StoredOptions stored = StoredOptions.read(current.options());
        return EncodedCall.of(retriedLike(stored, next), stored.ancestorLanes().orElse(List.of()), host);
    }

    private static Call<?> retriedLike(StoredOptions stored, Call<?> next) {
        return !next.hasRetries() && stored.retries().isPresent()
                ? next.retrying(stored.retries().get().rules())
                : next;
    }

    /// Whether the next call is limited to some nodes only because the current one is.
    public static boolean keepsChoiceOfNodes(Call<?> next, EncodedCall current) {
        return !next.hasPlacement()
                && choosesNodes(current.kind().readPlacement().rules());
    }

    private static boolean choosesNodes(Placement.Rules rules) {
        return !withResources(rules, Map.of()).equals(Placement.Rules.NONE);
    }

    private static Call<?> withOptions(Call<?> next, StoredOptions stored) {
        Call<?> call = retriedLike(stored, next);
        if (next.name().isEmpty() && stored.name().isPresent()) {
            call = call.named(stored.name().get());
        }
        if (next.timeout().isEmpty() && stored.within().isPresent()) {
            call = call.within(stored.within().get());
        }
        Optional<Duration> declared = next.function().declaredOptions().timeLimit();
        Optional<Duration> longer = stored.timeLimit()
                .filter(kept -> declared.map(it -> kept.compareTo(it) > 0).orElse(true));
        return next.timeLimit().equals(declared) && longer.isPresent() ? call.timeLimit(longer.get()) : call;
    }

    /// The choice of nodes is one option, and each resource is another. `on(Placement.ANY)` leaves only the needs.
    private static Placement.Rules rulesOf(Call<?> next, Placement.Rules current) {
        Map<String, Long> declared =
                next.function().callOptions().placement().rules().resources();
        Placement.Rules given = next.placement().rules();
        Map<String, Long> resources = new HashMap<>(given.resources());
        boolean runsAnywhere = next.hasPlacement()
                && !choosesNodes(given)
                && given.resources().keySet().stream().allMatch(NeedResources::isNeed);
        current.resources().forEach((name, amount) -> {
            if (Objects.equals(given.resources().get(name), declared.get(name))
                    && (!runsAnywhere || NeedResources.isNeed(name))) {
                resources.merge(name, amount, NeedResources.isLimit(name) ? Math::min : Math::max);
            }
        });
        return withResources(runsAnywhere || choosesNodes(given) ? given : current, resources);
    }

    private static Placement.Rules withResources(Placement.Rules rules, Map<String, Long> resources) {
        return new Placement.Rules(rules.required(), rules.preferred(), rules.tolerations(), rules.node(), resources);
    }
}
