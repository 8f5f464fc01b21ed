package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.io.IOException;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// Lists the objects of a source in the background, once in each period, and divides them among the workers.
final class BucketListing implements AutoCloseable {
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final ObjectDecoder.Shared shared;
    private final BucketInput input;
    private final int workers;
    private final BackgroundLoop loop;
    private final AtomicReference<List<byte[]>> shares = new AtomicReference<>(List.of());
    private volatile Optional<String> trouble = Optional.empty();
    private boolean hasListed;

    BucketListing(ObjectDecoder.Shared shared, BucketInput input, int workers) {
        this.shared = shared;
        this.input = input;
        this.workers = workers;
        this.loop = new BackgroundLoop("stream-listing", this::list).start();
    }

    private Duration list() {
        try {
            PathMatcher names = shared.settings().names();
            List<StoredObject> wanted = shared.store().find(input.path()).stream()
                    .filter(each -> isWanted(input.path().relativize(each.path()), names))
                    .toList();
            if (wanted.isEmpty() && !hasListed) {
                shared.warnings()
                        .warn(input.path() + " has no objects to read"
                                + (shared.settings().follows() ? " yet" : ""));
            }
            List<ByteWriter> parts = Stream.generate(
                            () -> new ByteWriter().text(input.path().bucket()))
                    .limit(workers)
                    .toList();
            wanted.forEach(each -> parts.get(Math.floorMod(ObjectMark.keyOf(each), workers))
                    .text(each.path().key())
                    .number(each.size())
                    .text(each.etag()));
            hasListed = true;
            shares.set(parts.stream().map(ByteWriter::take).toList());
            return shared.settings().follows() ? input.period() : BackgroundLoop.END;
        } catch (IOException e) {
            trouble = Optional.of(String.valueOf(e.getMessage()));
            return Collections.max(List.of(RETRY, input.period()));
        }
    }

    private boolean isWanted(String below, PathMatcher names) {
        List<String> parts = List.of(below.split("/", -1));
        return below.isEmpty()
                || (parts.subList(0, parts.size() - 1).stream().allMatch(shared.settings()::enters)
                        && names.matches(ObjectPath.localNames(parts.getLast())));
    }

    /// The share of each worker, once for each listing; otherwise nothing.
    List<byte[]> take() {
        List<byte[]> taken = shares.getAndSet(List.of());
        if (!taken.isEmpty()) {
            trouble = Optional.empty();
        }
        return taken;
    }

    static List<StoredObject> read(byte[] share) {
        ByteReader in = new ByteReader(share);
        String bucket = in.text();
        List<StoredObject> objects = new ArrayList<>();
        while (in.hasMore()) {
            objects.add(new StoredObject(new ObjectPath(bucket, in.text()), in.number(), in.text()));
        }
        return objects;
    }

    /// Why there is no current listing.
    Optional<String> trouble() {
        return trouble;
    }

    @Override
    public void close() {
        loop.close();
    }
}
