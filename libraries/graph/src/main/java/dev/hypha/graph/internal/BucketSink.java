package dev.hypha.graph.internal;

import static dev.hypha.graph.internal.ResultLines.COMPLETE;
import static dev.hypha.graph.internal.ResultLines.NAME;
import static dev.hypha.graph.internal.ResultLines.OWNER;
import static dev.hypha.graph.internal.ResultLines.STAGING;
import static dev.hypha.graph.internal.ResultLines.name;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.graph.GraphSink;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.ObjectWriter;
import dev.hypha.spi.internal.StoredObject;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Writes the files of a [dev.hypha.graph.FileSink] as objects. The worker that finds all partitions staged claims
/// them, and lets the store copy them to their places.
public record BucketSink(ObjectPath prefix) implements GraphSink {
    private static final Pattern OWNED = Pattern.compile("(?s)1 ([0-9]{1,9}) .*");

    @Override
    public boolean takesTextIds() {
        return true;
    }

    @Override
    public Writer open(Part part) throws IOException {
        ObjectStore store = ObjectStore.get();
        ObjectPath ofJob = prefix.resolve(STAGING + "/" + part.job());
        ObjectPath staged = ofJob.resolve(part.run().replace('/', '-'));
        ObjectWriter object = new ObjectWriter(store, staged.resolve(name(part.partition())));
        return new LineWriter(new BufferedWriter(new OutputStreamWriter(object, UTF_8))) {
            @Override
            protected boolean stage() throws IOException {
                boolean publishes = false;
                object.publish();
                ObjectPath claim = staged.resolve("claim");
                if (parts(store, staged).size() == part.partitions()
                        && store.saveIf(claim, Optional.empty(), new byte[1])) {
                    // The claim is free again after another worker has published them.
                    publishes = parts(store, staged).size() == part.partitions();
                    if (publishes) {
                        publish(store, staged, part);
                        store.delete(store.list(ofJob).stream()
                                .map(StoredObject::path)
                                .filter(each -> !each.equals(claim))
                                .toList());
                    }
                    store.delete(List.of(claim));
                }
                return publishes;
            }

            @Override
            public void close() throws IOException {
                object.close();
            }
        };
    }

    private static List<String> parts(ObjectStore store, ObjectPath below) throws IOException {
        return store.list(below).stream()
                .map(each -> below.relativize(each.path()))
                .filter(NAME.asMatchPredicate())
                .toList();
    }

    private String owner(ObjectStore store) throws IOException {
        return store.load(prefix.resolve(OWNER))
                .map(content -> UTF_8.decode(content.bytes()).toString())
                .orElse("");
    }

    /// Returns the number of parts that earlier jobs may have left, and refuses those of other programs.
    public int ownParts(ObjectStore store) throws IOException {
        Matcher owner = OWNED.matcher(owner(store));
        int count = owner.matches() ? Integer.parseInt(owner.group(1)) : 0;
        Set<String> others = new TreeSet<>(parts(store, prefix));
        IntStream.range(0, count).forEach(each -> others.remove(name(each)));
        if (count == 0 && store.stat(prefix.resolve(COMPLETE)).isPresent()) {
            others.add(COMPLETE);
        }
        if (!others.isEmpty()) {
            throw ObjectStoreException.Kind.REFUSED.because(
                    prefix.resolve(others.iterator().next())
                            + " was not written by a graph job; move such objects away, or choose another prefix");
        }
        return count;
    }

    private void publish(ObjectStore store, ObjectPath staged, Part part) throws IOException {
        int before = ownParts(store);
        store.save(
                prefix.resolve(OWNER), ("1 " + Math.max(before, part.partitions()) + " " + part.job()).getBytes(UTF_8));
        store.delete(List.of(prefix.resolve(COMPLETE)));
        for (int each = 0; each < part.partitions(); each++) {
            store.copy(staged.resolve(name(each)), prefix.resolve(name(each)));
        }
        store.delete(IntStream.range(part.partitions(), before)
                .mapToObj(each -> prefix.resolve(name(each)))
                .toList());
        if (!owner(store).endsWith(" " + part.job())) {
            // The other job then finds that it has lost the prefix too.
            store.save(prefix.resolve(OWNER), ("1 " + ownParts(store) + " ").getBytes(UTF_8));
            store.delete(List.of(prefix.resolve(COMPLETE)));
            throw new IOException("another job has published to " + prefix
                    + " at the same time, so the parts may be mixed; give each job its own prefix");
        }
        store.save(prefix.resolve(COMPLETE), new byte[0]);
    }
}
