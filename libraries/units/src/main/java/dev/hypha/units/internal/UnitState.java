package dev.hypha.units.internal;

import dev.hypha.units.UnitException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The versions of one unit, and the active one. Each change is a new state with the next counter, so a worker that
/// has seen it takes no earlier one again.
///
/// @param cluster keeps a state of one cluster out of another that trusts the same key
/// @param active such as `shop:2`; empty if there is none
/// @param activation when an operator has chosen that, in milliseconds since 1970; releases have put a counter here
/// @param versions in the order of their deployment
/// @param removed the last versions that were removed, whose bytes must not change either
record UnitState(
        int format,
        String cluster,
        String name,
        long counter,
        String active,
        long activation,
        List<Version> versions,
        List<Removed> removed) {
    private static final int VERSIONS_MAX = 250;
    private static final int REMOVED_MAX = 250;

    /// No counter gets so high.
    private static final long FIRST_TIME = 1_000_000_000_000L;

    /// @param deployed in seconds since 1970
    record Version(String version, Blob manifest, long deployed) {}

    record Removed(String version, String sha256) {}

    static UnitState first(String cluster, String name) {
        return new UnitState(Json.FORMAT, cluster, name, 0, "", 0, List.of(), List.of());
    }

    Optional<Version> find(String version) {
        return versions.stream().filter(each -> each.version.equals(version)).findAny();
    }

    Version require(String version) {
        return find(version)
                .orElseThrow(() -> new UnitException("HYP-UNIT-001 " + version + " is not deployed; "
                        + (versions.isEmpty()
                                ? "'hypha unit ls' lists the units"
                                : "name one of "
                                        + versions.reversed().stream()
                                                .limit(10)
                                                .map(Version::version)
                                                .toList())));
    }

    /// Whether a version was deployed after the active one. Going back needs no check of its functions.
    boolean followsActive(String version) {
        return find(active)
                .filter(it -> versions.indexOf(it) < versions.indexOf(require(version)))
                .isPresent();
    }

    /// The hash of a version that exists or has existed.
    Optional<String> hashOf(String version) {
        return find(version)
                .map(each -> each.manifest.sha256())
                .or(() -> removed.stream()
                        .filter(each -> each.version.equals(version))
                        .map(Removed::sha256)
                        .findFirst());
    }

    UnitState deploying(Version added) {
        Optional<String> earlier = hashOf(added.version);
        if (earlier.isPresent() && !earlier.get().equals(added.manifest.sha256())) {
            throw new UnitException("HYP-UNIT-008 " + added.version + " was deployed with other files or settings,"
                    + " and a version never changes; give this one another version");
        } else if (find(added.version).isPresent()) {
            return next(active, activation, versions, removed);
        } else if (versions.size() >= VERSIONS_MAX) {
            throw new UnitException("HYP-UNIT-008 " + name + " has " + VERSIONS_MAX + " versions; remove some, such as "
                    + versions.getFirst().version);
        }
        return next(
                active,
                activation,
                Stream.concat(versions.stream(), Stream.of(added)).toList(),
                removed.stream()
                        .filter(each -> !each.version.equals(added.version))
                        .toList());
    }

    UnitState activating(String version) {
        return next(require(version).version, nextActivation(), versions, removed);
    }

    private long nextActivation() {
        return Math.max(activation + 1, System.currentTimeMillis());
    }

    long chosenMillis() {
        return activation >= FIRST_TIME
                ? activation
                : find(active).map(it -> it.deployed * 1000).orElse(0L);
    }

    /// Whether this state may have come from another one. Counters alone do not tell: when all copies of a state
    /// are out of reach, the next deployment counts from 1 again.
    boolean continues(UnitState earlier) {
        return counter > earlier.counter
                && (activation >= earlier.activation || isActivatedByReleaseAfter(earlier))
                && (removed.size() == REMOVED_MAX || knownVersions().containsAll(earlier.knownVersions()));
    }

    /// A release writes no time. But it keeps those of the deployments, which another history does not share.
    private boolean isActivatedByReleaseAfter(UnitState earlier) {
        return activation < FIRST_TIME
                && (earlier.activation < FIRST_TIME
                        || versions.isEmpty()
                        || versions.stream()
                                .anyMatch(each ->
                                        earlier.versions.contains(each) || each.deployed > earlier.activation / 1000));
    }

    private Set<String> knownVersions() {
        return Stream.concat(
                        versions.stream().map(Version::version),
                        removed.stream().map(Removed::version))
                .collect(Collectors.toSet());
    }

    /// This state with the versions of another history. A change to it continues both.
    UnitState including(UnitState other) {
        Set<String> known = knownVersions();
        List<Removed> gone = Stream.concat(
                        other.removed.stream().filter(each -> !known.contains(each.version)), removed.stream())
                .toList();
        return new UnitState(
                format,
                cluster,
                name,
                Math.max(counter, other.counter),
                active,
                Math.max(activation, other.activation),
                Stream.concat(other.versions.stream().filter(each -> !known.contains(each.version)), versions.stream())
                        .toList(),
                gone.subList(Math.max(0, gone.size() - REMOVED_MAX), gone.size()));
    }

    /// @param unit a version, or the name for all of them
    UnitState removing(String unit) {
        boolean isWhole = unit.equals(name) && !versions.isEmpty();
        List<Version> gone = isWhole ? versions : List.of(require(unit));
        if (unit.equals(active)) {
            throw new UnitException("HYP-UNIT-008 " + unit + " is active; activate another version first, or remove"
                    + " the whole unit as '" + name + "'");
        }
        List<Removed> all = new ArrayList<>(removed);
        gone.forEach(each -> all.add(new Removed(each.version, each.manifest.sha256())));
        return next(
                isWhole ? "" : active,
                isWhole ? nextActivation() : activation,
                versions.stream().filter(each -> !gone.contains(each)).toList(),
                all.subList(Math.max(0, all.size() - REMOVED_MAX), all.size()));
    }

    private UnitState next(String nowActive, long since, List<Version> deployed, List<Removed> gone) {
        return new UnitState(Json.FORMAT, cluster, name, counter + 1, nowActive, since, deployed, gone);
    }
}
