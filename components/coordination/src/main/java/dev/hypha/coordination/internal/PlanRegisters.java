package dev.hypha.coordination.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.security.Identity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The space of rollouts, whose registers decide what runs with whose rights. Workers write it for their clients.
/// These rules are here because a member need not have the library of rollouts.
final class PlanRegisters {
    static final String SPACE = "rollout";

    /// How a client asks whether it may read all plans here, before it turns to a worker. A no is not recorded.
    static final Query PROBE = new Query.Get(SPACE, "probe");

    /// The same before a watch. A policy without a version allows that, because a worker can only be polled.
    static final Query PROBE_OF_WATCH = new Query.Get(SPACE, "probe-of-watch");

    private static final String PLANS = "state/plan/";
    private static final String OWNERS = "owner/";

    private PlanRegisters() {}

    /// Whether a command of the space concerns more than the position or the lock of a consumer of events.
    static boolean changesPlans(Command command) {
        return switch (command) {
            case Command.Acquire acquire -> !isOfConsumer(acquire.claim().lock().replaceFirst("^" + SPACE + "/", ""));
            case Command.Renew _, Command.RenewFor _, Command.Release _, Command.Settle _ -> false;
            case Command.Transaction(List<Write> writes) ->
                !writes.stream().map(Write::key).allMatch(PlanRegisters::isOfConsumer);
            default -> true;
        };
    }

    private static boolean isOfConsumer(String key) {
        return key.startsWith("consumer/") || key.startsWith("plan-consumer/");
    }

    /// Whether a command could leave a plan without its owner, in a way that [#naming] cannot correct.
    static boolean evadesOwners(Command command) {
        return switch (command) {
            case Command.DeletePrefix(var _, String prefix) ->
                !prefix.isEmpty() && (prefix.startsWith(OWNERS) || OWNERS.startsWith(prefix));
            case Command.Identified it -> concernsOwners(it.transaction());
            case Command.Expiring it -> concernsOwners(it.transaction());
            case Command.Owned it -> concernsOwners(it.transaction());
            default -> false;
        };
    }

    private static boolean concernsOwners(Command.Transaction transaction) {
        return transaction.writes().stream().anyMatch(write -> ownerKeyOf(write).isPresent());
    }

    static boolean submitsPlan(Command.Transaction transaction) {
        return transaction.writes().stream()
                .anyMatch(write ->
                        write.key().startsWith(PLANS) && write.condition().equals(Condition.absent()));
    }

    /// Makes a client the owner of each plan that it stores, or whose owner it writes or deletes. The added writes
    /// come first, because the client counts revisions back from the last one.
    static Command.Transaction naming(Identity client, Command.Transaction transaction) {
        ObjectNode stored = JsonNodeFactory.instance.objectNode().put("format", 1);
        stored.putArray("chain").add(client.uri());
        Stream<Write> owners = transaction.writes().stream()
                .flatMap(write -> ownerKeyOf(write).stream())
                .distinct()
                .map(key -> new Write(SPACE, key, Optional.of(stored.toString()), Condition.always()));
        Stream<Write> others =
                transaction.writes().stream().filter(write -> !write.key().startsWith(OWNERS));
        return new Command.Transaction(Stream.concat(owners, others).toList());
    }

    private static Optional<String> ownerKeyOf(Write write) {
        return write.key().startsWith(PLANS) && write.json().isPresent()
                ? Optional.of(OWNERS + write.key().substring(PLANS.length()))
                : Optional.of(write.key()).filter(key -> key.startsWith(OWNERS));
    }
}
