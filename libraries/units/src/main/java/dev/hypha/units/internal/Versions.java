package dev.hypha.units.internal;

import dev.hypha.NodeId;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.internal.Services;
import dev.hypha.units.UnitContent;
import dev.hypha.units.UnitCopy;
import dev.hypha.units.UnitException;
import dev.hypha.units.spi.UnitFiles;
import dev.hypha.units.spi.UnitKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Offers the versions of this worker's states to callers. It keeps the active ones loaded, and others while they have
/// calls. Thread safe.
final class Versions {

    private static final int WATCHED_MAX = 100;

    private final NodeBridge node;
    private final UnitFolder folder;
    private final Transfers transfers;
    private final Duration keepLoaded;
    private final List<UnitKind> kinds = Services.load(UnitKind.class);
    private final Map<String, VersionSlot> slots = new ConcurrentHashMap<>();

    /// Those that were removed, and may still have calls.
    private final Queue<VersionSlot> removed = new ConcurrentLinkedQueue<>();

    private final Queue<Unloading> unloading = new ConcurrentLinkedQueue<>();

    Versions(NodeBridge node, UnitFolder folder, Transfers transfers, Duration keepLoaded) {
        this.node = node;
        this.folder = folder;
        this.transfers = transfers;
        this.keepLoaded = keepLoaded;
        ServiceMetrics metrics = node.metrics();
        metrics.provide(
                UnitsLibrary.LOADED.name(),
                () -> all().filter(it -> it.catalogues().isPresent()).count());
        metrics.provide(
                UnitsLibrary.FAILED.name(),
                () -> all().filter(it -> !it.trouble().isEmpty()).count());
        metrics.provideEach(
                UnitsLibrary.CALLS.name(),
                () -> all().collect(Collectors.toMap(VersionSlot::name, VersionSlot::calls, Long::sum)));
    }

    private Stream<VersionSlot> all() {
        return Stream.concat(slots.values().stream(), removed.stream());
    }

    /// Takes over a new state. The new active version is offered first, so that callers always know one.
    void follow(UnitState state) {
        List<UnitState.Version> versions = state.versions();
        state.find(state.active())
                .ifPresent(active -> slotOf(active).set(versions.indexOf(active), state.activation()));
        for (int i = 0; i < versions.size(); i++) {
            slotOf(versions.get(i)).set(i, versions.get(i).version().equals(state.active()) ? state.activation() : 0);
        }
        for (VersionSlot each : slots.values()) {
            if (UnitNames.nameOf(each.name()).equals(state.name())
                    && state.find(each.name()).isEmpty()) {
                withdraw(each);
            }
        }
    }

    private VersionSlot slotOf(UnitState.Version version) {
        @Nullable VersionSlot known = slots.get(version.version());
        if (known != null && !known.version().manifest().equals(version.manifest())) {
            withdraw(known); // this worker has missed its removal, which the cluster has forgotten
        }
        return slots.computeIfAbsent(version.version(), _ -> new VersionSlot(node.units(), version, this::open));
    }

    private void withdraw(VersionSlot slot) {
        slot.withdraw();
        removed.add(slot);
        slots.remove(slot.name(), slot);
    }

    // ---- loading

    void loadSoon(String version) {
        Optional.ofNullable(slots.get(version)).ifPresent(VersionSlot::loadSoon);
    }

    /// Loads a version, also if that has just failed.
    CatalogueSet load(String version) throws InterruptedException {
        @Nullable VersionSlot slot = slots.get(version);
        if (slot == null) {
            throw new UnitException("HYP-UNIT-001 " + version + " was removed meanwhile; deploy it again");
        }
        return slot.load();
    }

    Optional<CatalogueSet> loadedOf(String version) {
        return Optional.ofNullable(slots.get(version)).flatMap(VersionSlot::catalogues);
    }

    /// Lets the kind check a version whose files are here.
    void check(UnitState.Version version) {
        Manifest manifest = transfers.manifestOf(version).orElseThrow();
        var files = manifest.files().stream()
                .map(each -> Map.entry(each.name(), folder.path(each.blob())))
                .toList();
        try {
            kindOf(manifest).check(filesOf(version, manifest, files), node.runtime());
        } catch (IOException e) {
            throw folder.trouble(e);
        }
    }

    private VersionSlot.Opened open(UnitState.Version version) throws InterruptedException {
        Manifest manifest = transfers.complete(version);
        UnitKind kind = kindOf(manifest);
        List<Map.Entry<String, Path>> files = new ArrayList<>();
        try {
            Path links = folder.link(manifest.files(), files);
            try {
                return new VersionSlot.Opened(kind.load(filesOf(version, manifest, files), node.runtime()), links);
            } catch (IOException | RuntimeException | Error e) {
                UnitFolder.delete(links);
                throw e;
            }
        } catch (IOException e) {
            throw folder.trouble(e);
        }
    }

    private static UnitFiles filesOf(
            UnitState.Version version, Manifest manifest, List<Map.Entry<String, Path>> files) {
        return new UnitFiles(version.version(), files, manifest.options(), manifest.settings());
    }

    private UnitKind kindOf(Manifest manifest) {
        return kinds.stream()
                .filter(each -> each.name().equals(manifest.kind()))
                .findFirst()
                .orElseThrow(() -> new UnitException("HYP-UNIT-006 the worker has no kind of unit '" + manifest.kind()
                        + "'; add dev.hypha:" + manifest.kind() + " to its class path"));
    }

    // ---- unloading

    /// Loads what is active, and unloads what is idle. Called by one thread.
    void tend() {
        all().forEach(slot -> unload(slot, slot.takeIfIdle(keepLoaded)));
        removed.removeIf(VersionSlot::isEmpty);
        unloading.removeIf(Unloading::tend);
        while (unloading.size() > WATCHED_MAX) {
            unloading.remove();
        }
    }

    private void unload(VersionSlot slot, Optional<VersionSlot.Opened> opened) {
        opened.ifPresent(it ->
                unloading.add(Unloading.start(slot.name(), node.runtime().self().id(), it)));
    }

    void close() {
        all().forEach(slot -> unload(slot, slot.takeAtEnd()));
        unloading.forEach(Unloading::awaitClosed);
    }

    // ---- for operators

    /// @param unit a version, or a name for all of them
    int users(String unit) {
        return all().filter(each -> each.name().equals(unit)
                        || UnitNames.nameOf(each.name()).equals(unit))
                .mapToInt(VersionSlot::users)
                .sum();
    }

    List<UnitCopy> copies() {
        NodeId self = node.runtime().self().id();
        return all().filter(each -> !each.isWithdrawn() || each.users() > 0)
                .sorted(Comparator.comparingInt(VersionSlot::place))
                .map(each -> new UnitCopy(
                        each.name(),
                        self,
                        each.isActive(),
                        stateOf(each),
                        each.trouble(),
                        each.users(),
                        each.calls(),
                        contentOf(each.version(), each.functions())))
                .toList();
    }

    Stream<UnitCopy> copiesOf(States.Untrusted unit) {
        return unit.state().versions().stream()
                .map(each -> new UnitCopy(
                        each.version(),
                        node.runtime().self().id(),
                        false,
                        "untrusted",
                        unit.why(),
                        0,
                        0,
                        contentOf(each, List.of())));
    }

    private String stateOf(VersionSlot slot) {
        if (slot.isWithdrawn()) {
            return "removed";
        } else if (slot.catalogues().isPresent()) {
            return "loaded";
        }
        return !slot.trouble().isEmpty() ? "failed" : transfers.hasAll(slot.version()) ? "stored" : "fetching";
    }

    private UnitContent contentOf(UnitState.Version version, List<String> functions) {
        Manifest manifest =
                transfers.manifestOf(version).orElse(new Manifest(Json.FORMAT, "", List.of(), Map.of(), Map.of()));
        return new UnitContent(
                manifest.kind(),
                version.manifest().sha256(),
                Instant.ofEpochSecond(version.deployed()),
                manifest.bytes(),
                manifest.files().stream().map(Manifest.File::name).toList(),
                manifest.options(),
                functions);
    }

    List<String> warnings() {
        return unloading.stream().flatMap(each -> each.warning().stream()).toList();
    }
}
