package dev.hypha.core;

import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.Services;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// The listeners of a node, and data for them that only the node's assembly knows.
///
/// @param listeners in the order in which they are called
/// @param certificateExpiry when the first of the node's certificates expires; called periodically, so it must
///     not block
public record Observation(List<RuntimeListener> listeners, Supplier<Optional<Instant>> certificateExpiry) {
    private static final Logger LOG = NodeLog.of(Observation.class);

    /// No listeners.
    public static final Observation NONE = new Observation(List.of(), Optional::empty);

    /// Copies the list.
    public Observation {
        listeners = List.copyOf(listeners);
    }

    /// Starts a runtime with the given listeners, and with those that providers on the class path create. If the
    /// runtime does not start, the listeners are informed.
    ///
    /// @param <R> the type of the runtime
    /// @param given listeners that the application has given; they are called first
    /// @param settings the settings for observation from the configuration
    /// @param start starts the runtime with all listeners
    /// @return the runtime
    /// @throws IllegalArgumentException if a setting is wrong
    public static <R> R listening(
            List<RuntimeListener> given, Map<String, String> settings, Function<List<RuntimeListener>, R> start) {
        List<RuntimeListener> all = new ArrayList<>(given);
        try {
            addProvided(settings, all);
            return start.apply(List.copyOf(all));
        } catch (RuntimeException e) {
            for (RuntimeListener each : all) {
                try {
                    each.discarded();
                } catch (RuntimeException more) {
                    e.addSuppressed(more);
                }
            }
            throw e;
        }
    }

    private static void addProvided(Map<String, String> settings, List<RuntimeListener> all) {
        Set<String> unknown = new TreeSet<>(settings.keySet());
        for (RuntimeListener.Provider each : Services.load(RuntimeListener.Provider.class)) {
            each.listener(settings).ifPresent(all::add);
            unknown.removeAll(each.keys());
        }
        if (!unknown.isEmpty()) {
            LOG.warn(
                    "nobody on the class path knows what to do with {}; docs/observability.md says which artifact does",
                    unknown);
        }
    }

    /// Whether a provider on the class path uses a setting.
    ///
    /// @param key the setting
    /// @return true if one does
    public static boolean knows(String key) {
        return Services.load(RuntimeListener.Provider.class).stream()
                .anyMatch(each -> each.keys().contains(key));
    }
}
