package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStore.Upload;
import dev.hypha.spi.internal.ObjectWriter;
import dev.hypha.stream.internal.data.Bytes;
import dev.hypha.stream.internal.data.Json;
import dev.hypha.stream.spi.TransactionalSink;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Publishes the results of each checkpoint as one object, as [FileTransactions] does without a rename.
///
/// The draft is an open upload to the final key. A writer commits it by replacing the lane's marker on the condition
/// that nobody else has. Whoever sees a marker completes its upload, which gives an object only once. A conditional
/// write of the object itself would not do: a late writer would create it again after a consumer has deleted it.
public final class ObjectTransactions<T> implements TransactionalSink.Transactions<T> {
    private static final int VERSION = 1;

    /// The last commit of a lane.
    ///
    /// @param name that of its object
    /// @param parts the ETags of its upload's parts; none when that is known to be complete
    record Marker(int version, long number, String name, String upload, List<String> parts) {
        Marker settledAt(long published) {
            return new Marker(VERSION, published, name, upload, List.of());
        }
    }

    private record Seen(Marker marker, Optional<String> etag) {}

    private final ObjectStore store;
    private final ObjectPath prefix;
    private final String lane;
    private final LineEncoder<T> encoder;
    private final ObjectPath markerPath;

    public ObjectTransactions(ObjectStore store, ObjectPath prefix, String lane, LineEncoder<T> encoder) {
        this.store = store;
        this.prefix = prefix;
        this.lane = lane;
        this.encoder = encoder;
        this.markerPath = prefix.resolve(".hypha/lanes/" + lane + ".marker");
    }

    @Override
    public long published() throws IOException {
        return settle().marker.number;
    }

    @Override
    public void publish(long number, Iterable<T> results) throws IOException {
        String name = FileTransactions.nameOf(lane, number, encoder.extension());
        Seen last = settle();
        if (last.marker.number < number) {
            Marker next = draft(number, name, results);
            // Another writer may replace the marker first, even by a lower number than this one.
            while (last.marker.number < number) {
                replace(last, next);
                last = settle();
            }
        }
        // No draft with this number can be committed any more. Those of killed writers would stay for ever.
        for (Upload each : results.iterator().hasNext() ? store.uploads(prefix.resolve(name)) : List.<Upload>of()) {
            if (!each.id().equals(last.marker.upload)) {
                store.abort(each);
            }
        }
    }

    private Marker draft(long number, String name, Iterable<T> results) throws IOException {
        if (!results.iterator().hasNext()) {
            return new Marker(VERSION, number, name, "", List.of());
        }
        try (ObjectWriter out = new ObjectWriter(store, prefix.resolve(name))) {
            encoder.writeFile(results, out);
            Upload upload = out.draft();
            return new Marker(VERSION, number, name, upload.id(), upload.parts());
        }
    }

    /// Completes the last commit, and returns its marker.
    private Seen settle() throws IOException {
        Seen last = read();
        for (; !last.marker.parts.isEmpty(); last = read()) {
            Marker marker = last.marker;
            ObjectPath object = prefix.resolve(marker.name);
            if (store.complete(new Upload(object, marker.upload, marker.parts))
                    || store.stat(object).isPresent()) {
                replace(last, marker.settledAt(marker.number));
            } else if (read().equals(last)) {
                askOperator(last, object);
            }
        }
        return last;
    }

    /// Either a consumer has taken the object before the marker said so, or a lifecycle rule has dropped the
    /// upload.
    private void askOperator(Seen last, ObjectPath object) throws IOException {
        ObjectPath consumed = prefix.resolve(".hypha/consumed/" + last.marker.name);
        ObjectPath again = prefix.resolve(".hypha/again/" + last.marker.name);
        boolean isConsumed = store.stat(consumed).isPresent();
        if (isConsumed == store.stat(again).isPresent()) {
            throw new IOException("HYP-BUCKET-004 " + object
                    + " was committed, but neither it nor its upload exists. If a consumer has had it, create an object of its name below "
                    + prefix.resolve(".hypha/consumed/") + "; to have it published again, below .hypha/again/");
        }
        replace(last, last.marker.settledAt(last.marker.number - (isConsumed ? 0 : 1)));
        store.delete(List.of(consumed, again));
    }

    /// The next read shows who has won.
    private void replace(Seen last, Marker next) throws IOException {
        boolean unusedWon = store.saveIf(markerPath, last.etag, Json.write(next).getBytes(UTF_8));
    }

    private Seen read() throws IOException {
        Optional<ObjectStore.Content> stored = store.load(markerPath);
        if (stored.isEmpty()) {
            return new Seen(new Marker(VERSION, 0, "", "", List.of()), Optional.empty());
        }
        var json = Json.MAPPER.readTree(Bytes.of(stored.get().bytes()));
        if (json.path("version").asInt() != VERSION) {
            throw new IOException(
                    markerPath + " is no marker of version " + VERSION + "; use the release that wrote it");
        }
        return new Seen(
                Json.MAPPER.treeToValue(json, Marker.class),
                Optional.of(stored.get().etag()));
    }
}
