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
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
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

    /// A state on the disk that this worker does not accept, such as one of a key that it trusts no more.
    record Untrusted(Signed signed, UnitState state, String why) {}

    private final NodeBridge node;
    private final Set<String> trusted;
    private final UnitFolder folder;
    private final Map<String, Histories> known = new ConcurrentHashMap<>();
    private final List<Untrusted> untrusted = new CopyOnWriteArrayList<>();
    private final Set<String> damaged = ConcurrentHashMap.newKeySet();

    /// A warning for each unit whose state is not on the disk yet.
    private final Map<String, String> unwritten = new ConcurrentHashMap<>();

    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private volatile Consumer<UnitState> listener = _ -> {};
    private volatile Optional<Subscription> watch = Optional.empty();

    States(NodeBridge node, Set<String> trusted, UnitFolder folder) {
        this.node = node;
        this.trusted = trusted;
        this.folder = folder;
    }

    synchronized void readDisk() {
        for (Signed each : new LinkedHashSet<>(folder.readStates(damaged::add))) {
            try {
                UnitState state = verify(each);
                known.put(state.name(), historiesOf(state.name()).with(each, state));
            } catch (UnitException e) {
                keepUntrusted(each, String.valueOf(e.getMessage()));
            }
        }
    }

    private void keepUntrusted(Signed signed, String why) {
        try {
            UnitState state = Json.read(signed.state(), UnitState.class);
            untrusted.add(new Untrusted(signed, state, why));
            LOG.warn(
                    "node {} keeps the files of the unit {}, but does not run it: {}",
                    node.runtime().self().id(),
                    state.name(),
                    why);
        } catch (UnitException e) {
            damaged.add("");
            LOG.warn("{}", e.getMessage());
        }
    }

    /// @param changed gets the present states, and then each new one, in order; must not block
    synchronized void listen(Consumer<UnitState> changed) {
        listener = changed;
        known.keySet().forEach(name -> changed.accept(own(name)));
    }

    List<Untrusted> untrusted() {
        return untrusted;
    }

    /// Whether the disk may have files of a state that nobody has sent again.
    boolean hasDamaged() {
        return !known.keySet().containsAll(damaged);
    }

    List<String> warnings() {
        return Stream.concat(
                        known.values().stream().flatMap(each -> each.conflict().stream()), unwritten.values().stream())
                .toList();
    }

    /// The key of the last change of each unit.
    Map<String, String> signers() {
        Map<String, String> keys = new TreeMap<>();
        untrusted.forEach(each -> keys.put(each.state.name(), each.signed.key()));
        known.forEach((name, each) -> keys.put(name, each.signed().getFirst().key()));
        return keys;
    }

    UnitState verify(Signed signed) {
        return signed.verify(trusted, node.cluster());
    }

    List<Signed> all() {
        return known.values().stream().flatMap(each -> each.signed().stream()).toList();
    }

    Stream<UnitState.Version> versions() {
        return known.values().stream()
                .flatMap(each -> each.ends().stream())
                .flatMap(each -> each.state().versions().stream());
    }

    /// Takes a state unless it has one that is as new.
    ///
    /// @throws UnitException if it cannot be verified
    synchronized void take(Signed signed) {
        if (all().contains(signed)) {
            return;
        }
        UnitState state = verify(signed);
        String name = state.name();
        Histories next = historiesOf(name).with(signed, state);
        if (!next.equals(known.put(name, next))) {
            next.conflict().ifPresent(text -> LOG.warn("{}", text));
            untrusted.removeIf(
                    each -> each.state.name().equals(name) && (state.activation() > 0 || each.signed.equals(signed)));
            writeToDisk(name);
            listener.accept(own(name));
        }
    }

    /// A state that cannot be written holds nevertheless.
    private void writeToDisk(String name) {
        try {
            folder.writeStates(
                    name,
                    Stream.concat(
                                    historiesOf(name).signed().stream(),
                                    untrusted.stream()
                                            .filter(each -> each.state.name().equals(name))
                                            .map(Untrusted::signed))
                            .toList());
            unwritten.remove(name);
        } catch (IOException e) {
            String warning = folder.trouble(e).getMessage() + ". Until then, a restart may undo the last change of "
                    + name + " on node " + node.runtime().self().id();
            if (unwritten.put(name, warning) == null) {
                LOG.warn("{}", warning);
            }
        }
    }

    /// Returns why states are still not on the disk.
    synchronized List<String> writeUnwritten() {
        List.copyOf(unwritten.keySet()).forEach(this::writeToDisk);
        return List.copyOf(unwritten.values());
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
        return historiesOf(name).merged().orElseGet(() -> UnitState.first(node.cluster(), name));
    }

    private Histories historiesOf(String name) {
        return known.getOrDefault(name, Histories.NONE);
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
            for (Histories histories : known.values()) {
                Histories.End each = histories.ends().getFirst();
                String name = each.state().name();
                Optional<Versioned<JsonNode>> value =
                        Optional.ofNullable(stored.all().get(name));
                if (!foreign.contains(name)
                        && value.map(it -> isBehind(signedOf(it.value()), each)).orElse(true)) {
                    write(name, each.signed(), value);
                }
            }
            return true;
        } catch (CoordinationException e) {
            return false;
        }
    }

    /// Of two histories, the register gets the higher counter, as workers of releases would put that back.
    private boolean isBehind(Signed stored, Histories.End own) {
        if (stored.equals(own.signed())) {
            return false;
        }
        UnitState state = verify(stored);
        return !state.name().equals(own.state().name())
                || state.counter() < own.state().counter();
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
        if (next.counter() != own(next.name()).counter() + 1 || !followsAll(next)) {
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

    private boolean followsAll(UnitState next) {
        return historiesOf(next.name()).ends().stream().allMatch(each -> next.continues(each.state()));
    }

    private static UnitException unavailable(CoordinationException cause) {
        return new UnitException("HYP-UNIT-011 changes to units need the cluster's coordination, and 'hypha unit ls'"
                + " shows whether this one was stored: " + cause.getMessage());
    }

    void close() {
        watch.ifPresent(Subscription::close);
        var _ = writeUnwritten();
    }
}
