package dev.hypha.alerts.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.alerts.Silence;
import dev.hypha.alerts.internal.AlertJson;
import dev.hypha.alerts.internal.watch.Incident;
import dev.hypha.alerts.internal.watch.Watch;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps alerts, silences and samples in a checkpoint store. Alerts matter more than their store, so its failures are
/// only reported. Not thread-safe, except [#problem].
final class AlertStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AlertStore.class);
    private static final int VERSION = 1;
    private static final int SERIES_OF_PIECE = 1_000;
    private static final String SAMPLES = "samples";

    private final AlertSettings settings;
    private final String scope;
    private @Nullable CheckpointStore store;

    /// What could not be read must not be replaced: it may be a newer release's, or the store may come back.
    private boolean isLoaded;

    private volatile Optional<String> problem = Optional.empty();

    /// All but the samples.
    ///
    /// @param marksOwed whether the deliveries name all that is owed; the first five releases do not store this
    record State(
            int version,
            List<Incident> alerts,
            List<Silence> silences,
            Map<String, String> deliveries,
            boolean marksOwed) {
        State(List<Incident> alerts, List<Silence> silences, Map<String, String> deliveries) {
            this(VERSION, alerts, silences, deliveries, true);
        }
    }

    private interface Access {
        void to(CheckpointStore store) throws IOException;
    }

    AlertStore(AlertSettings settings, String cluster) {
        this.settings = settings;
        this.scope = "alerts/" + cluster.replaceAll("[^\\w-]", "_");
    }

    /// Teaches a watch the stored samples, and returns the rest.
    Optional<State> load(Watch watch) {
        List<State> found = new ArrayList<>();
        isLoaded = attempt(opened -> {
            Optional<byte[]> state = load(opened, stateKey());
            if (state.isPresent()) {
                JsonNode tree = AlertJson.MAPPER.readTree(state.get());
                if (tree.path("version").asInt() != VERSION) {
                    throw new IOException(
                            "the alerts have version " + tree.path("version") + ", and this release reads " + VERSION);
                }
                found.add(AlertJson.MAPPER.treeToValue(tree, State.class));
            }
        });
        if (isLoaded) {
            attempt(opened -> {
                for (CheckpointKey key : samples(opened)) {
                    watch.restoreSamples(load(opened, key).orElseThrow(() -> new IOException(key + " is gone")));
                }
            });
        }
        return found.stream().findFirst();
    }

    boolean isLoaded() {
        return isLoaded;
    }

    private static Optional<byte[]> load(CheckpointStore store, CheckpointKey key) {
        return store.load(key).map(buffer -> {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            return bytes;
        });
    }

    /// Returns whether it is stored.
    boolean save(State state) {
        return isLoaded && attempt(opened -> opened.save(stateKey(), ByteBuffer.wrap(AlertJson.bytes(state))));
    }

    void saveSamples(Watch watch) {
        if (isLoaded) {
            attempt(opened -> {
                int pieces = Math.ceilDiv(watch.seriesCount(), SERIES_OF_PIECE);
                for (int piece = 0; piece < pieces; piece++) {
                    opened.save(
                            new CheckpointKey(scope, piece, SAMPLES),
                            ByteBuffer.wrap(watch.samples(piece * SERIES_OF_PIECE, SERIES_OF_PIECE)));
                }
                opened.delete(samples(opened).stream()
                        .filter(key -> key.number() >= pieces)
                        .toList());
            });
        }
    }

    private List<CheckpointKey> samples(CheckpointStore opened) {
        return opened.list(scope).stream()
                .filter(key -> key.part().equals(SAMPLES))
                .toList();
    }

    private CheckpointKey stateKey() {
        return new CheckpointKey(scope, 0, "alerts");
    }

    private boolean attempt(Access access) {
        try {
            if (store == null) {
                store = settings.openStore();
            }
            access.to(store);
            problem = Optional.empty();
            return true;
        } catch (IOException | CheckpointException | IllegalArgumentException e) {
            String text =
                    "HYP-ALERT-004 alerts and samples will not outlive this console, because their store cannot be used: "
                            + e.getMessage();
            if (problem.isEmpty()) {
                LOG.warn(text);
            }
            problem = Optional.of(text);
            return false;
        }
    }

    Optional<String> problem() {
        return problem;
    }

    @Override
    public void close() {
        if (store != null) {
            store.close();
        }
    }
}
