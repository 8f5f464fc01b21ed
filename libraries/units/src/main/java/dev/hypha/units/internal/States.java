package dev.hypha.units.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Versioned;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.units.UnitException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The latest state of each unit that this worker has verified. Thread safe.
///
/// Registers put changes into one order, but any function may write them. So a worker takes from them only what is
/// signed and newer, and writes back what they have lost.
final class States {
    static final String OVERTAKEN = "overtaken";
    static final String SPACE = "hypha-units";

    private static final Logger LOG = NodeLog.of(States.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int REFUSALS_MAX = 100;

    private record Known(Signed signed, UnitState state) {}

    private final NodeBridge node;
    private final Set<String> trusted;
    private final UnitFolder folder;
    private final Map<String, Known> known = new ConcurrentHashMap<>();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private volatile Consumer<UnitState> listener = _ -> {};
    private volatile Optional<Subscription> watch = Optional.empty();

    States(NodeBridge node, Set<String> trusted, UnitFolder folder) {
        this.node = node;
        this.trusted = trusted;
        this.folder = folder;
    }

    /// Takes the states on the disk.
    ///
    /// @param changed gets each new state, in order; must not block
    void start(Consumer<UnitState> changed) {
        listener = changed;
        folder.readStates().forEach(this::offer);
    }

    UnitState verify(Signed signed) {
        return signed.verify(trusted, node.cluster());
    }

    List<Signed> all() {
        return known.values().stream().map(Known::signed).toList();
    }

    Stream<UnitState.Version> versions() {
        return known.values().stream().flatMap(each -> each.state.versions().stream());
    }

    /// Takes a state unless it has one that is as new.
    ///
    /// @throws UnitException if it cannot be verified
    synchronized void take(Signed signed) {
        if (known.values().stream().anyMatch(each -> each.signed.equals(signed))) {
            return;
        }
        UnitState state = verify(signed);
        if (state.counter() > own(state.name()).counter()) {
            known.put(state.name(), new Known(signed, state));
            folder.writeState(state.name(), signed);
            listener.accept(state);
        }
    }

    /// Does the same, and logs a refusal once.
    ///
    /// @return whether it is signed by a trusted key
    boolean offer(Signed signed) {
        try {
            take(signed);
            return true;
        } catch (UnitException e) {
            if (logged.size() < REFUSALS_MAX && logged.add(String.valueOf(e.getMessage()))) {
                LOG.warn(
                        "node {} ignores a stored change to units: {}",
                        node.runtime().self().id(),
                        e.getMessage());
            }
            return false;
        }
    }

    private UnitState own(String name) {
        @Nullable Known own = known.get(name);
        return own == null ? UnitState.first(node.cluster(), name) : own.state;
    }

    private Registers<JsonNode> registers() {
        return Coordination.of(node.runtime()).within(PATIENCE).registers(SPACE, JsonNode.class);
    }

    private static Signed signedOf(JsonNode value) {
        return new Signed(
                value.path("state").asText(),
                value.path("key").asText(),
                value.path("signature").asText());
    }

    private void write(String name, Signed signed, Optional<Versioned<JsonNode>> before) throws InterruptedException {
        JsonNode value = JsonNodeFactory.instance
                .objectNode()
                .put("state", signed.state())
                .put("key", signed.key())
                .put("signature", signed.signature());
        var _ = registers().put(name, value, before.map(Versioned::unchanged).orElse(Condition.absent()));
    }

    /// Reads all registers, and repairs those that are missing or old. One with another key stays, or workers with
    /// different keys would overwrite each other for ever.
    ///
    /// @param changed called when they change after this
    /// @return false if they are out of reach
    boolean readRegisters(Runnable changed) throws InterruptedException {
        try {
            Change.Reset<JsonNode> stored = registers().list("");
            if (watch.isEmpty()) {
                watch = Optional.of(registers().watch("", stored.revision(), _ -> changed.run()));
            }
            Set<String> foreign = new HashSet<>();
            stored.all().forEach((name, value) -> {
                if (!offer(signedOf(value.value()))) {
                    foreign.add(name);
                }
            });
            for (Known each : known.values()) {
                String name = each.state.name();
                Optional<Versioned<JsonNode>> value =
                        Optional.ofNullable(stored.all().get(name));
                if (!foreign.contains(name)
                        && value.map(it -> isBehind(signedOf(it.value()), each)).orElse(true)) {
                    write(name, each.signed, value);
                }
            }
            return true;
        } catch (CoordinationException e) {
            return false;
        }
    }

    private boolean isBehind(Signed stored, Known own) {
        if (stored.equals(own.signed)) {
            return false;
        }
        UnitState state = verify(stored);
        return !state.name().equals(own.state.name()) || state.counter() < own.state.counter();
    }

    /// The state of a unit after all changes that were stored before this call.
    UnitState latest(String name) throws InterruptedException {
        var _ = read(name);
        return own(name);
    }

    private Optional<Versioned<JsonNode>> read(String name) throws InterruptedException {
        try {
            Optional<Versioned<JsonNode>> stored = registers().get(name);
            stored.ifPresent(value -> offer(signedOf(value.value())));
            return stored;
        } catch (CoordinationException e) {
            throw unavailable(e);
        }
    }

    /// Stores the next state.
    ///
    /// @return false if another one came first
    boolean commit(Signed signed) throws InterruptedException {
        UnitState next = verify(signed);
        Optional<Versioned<JsonNode>> before = read(next.name());
        if (next.counter() != own(next.name()).counter() + 1) {
            return all().contains(signed);
        }
        try {
            write(next.name(), signed, before);
        } catch (CoordinationException e) {
            if (e.kind() == CoordinationException.Kind.CONFLICT) {
                return false;
            }
            throw unavailable(e);
        }
        take(signed);
        return true;
    }

    private static UnitException unavailable(CoordinationException cause) {
        return new UnitException("HYP-UNIT-011 changes to units need the cluster's coordination, and 'hypha unit ls'"
                + " shows whether this one was stored: " + cause.getMessage());
    }

    void close() {
        watch.ifPresent(Subscription::close);
    }
}
