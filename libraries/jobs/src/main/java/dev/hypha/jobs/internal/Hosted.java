package dev.hypha.jobs.internal;

import dev.hypha.DistributedRuntime;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The parts of jobs that a node hosts: a master, the node's registration with the master, and drivers. They
/// belong to the node's runtime, not to its name, because a JVM may have nodes of several clusters, or a restarted
/// node while calls of the previous one are still ending. Thread safe.
public final class Hosted {
    private static final Map<DistributedRuntime, Map<String, Hosted>> BY_RUNTIME =
            Collections.synchronizedMap(new WeakHashMap<>());

    private final AtomicBoolean leading = new AtomicBoolean();
    private final AtomicReference<@Nullable MasterTask> master = new AtomicReference<>();
    private final AtomicReference<@Nullable StoreSettings> attendance = new AtomicReference<>();
    private final Map<DriverId, DriverLink> drivers = new ConcurrentHashMap<>();

    private final Optional<StoreSettings> configured;

    private Hosted(Optional<StoreSettings> configured) {
        this.configured = configured;
    }

    /// The parts that a node hosts.
    ///
    /// @param runtime the node's own runtime, as its calls see it
    public static Hosted by(DistributedRuntime runtime, JobKind kind) {
        return BY_RUNTIME
                .computeIfAbsent(runtime, _ -> new ConcurrentHashMap<>())
                .computeIfAbsent(kind.name(), _ -> new Hosted(StoreSettings.configuredOn(runtime)));
    }

    Optional<MasterTask> master() {
        return Optional.ofNullable(master.get());
    }

    /// Reserves the node for one master, until [#endLeading].
    ///
    /// @return false if the node already has a master, or is starting one
    boolean beginLeading() {
        return leading.compareAndSet(false, true);
    }

    /// Whether the node has a master, or is starting one.
    public boolean isLeading() {
        return leading.get();
    }

    /// Publishes the node's master, which answers from now on.
    void enter(MasterTask started) {
        master.set(started);
    }

    void endLeading() {
        master.set(null);
        leading.set(false);
    }

    /// Marks the node as registering with the master. If it already does, only the settings for a new master are
    /// replaced; but permanent records are not given up for temporary ones.
    ///
    /// @return false if the node already does
    boolean beginAttendance(StoreSettings settings) {
        return attendance.getAndUpdate(
                        before -> before != null && before.isPermanent() && !settings.isPermanent() ? before : settings)
                == null;
    }

    /// The store of the node's configuration. Every master on this node uses it, whoever starts it.
    Optional<StoreSettings> configured() {
        return configured;
    }

    /// The settings with which this node would start a new master, if it registers with the master or is about to.
    Optional<StoreSettings> attends() {
        return configured.or(() -> Optional.ofNullable(attendance.get()));
    }

    boolean isAttending() {
        return attendance.get() != null;
    }

    void endAttendance() {
        attendance.set(null);
    }

    public Optional<DriverLink> driver(DriverId id) {
        return Optional.ofNullable(drivers.get(id));
    }

    /// Adds a running driver.
    ///
    /// @return false if the driver is already running
    public boolean enter(DriverLink driver) {
        return drivers.putIfAbsent(driver.id(), driver) == null;
    }

    public void leave(DriverLink driver) {
        drivers.remove(driver.id(), driver);
    }
}
