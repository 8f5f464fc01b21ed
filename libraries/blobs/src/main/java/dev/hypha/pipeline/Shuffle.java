package dev.hypha.pipeline;

import dev.hypha.blobs.internal.kept.BucketSources;
import dev.hypha.blobs.internal.kept.Location;
import java.util.List;

/// The buckets of several calls, which are read together.
final class Shuffle extends Source {
    private final List<Value> files;

    Shuffle(List<Value> files) {
        super(Location.newId());
        this.files = List.copyOf(files);
    }

    @Override
    List<Value> values() {
        return files;
    }

    @Override
    String key() {
        return new BucketSources(
                        name,
                        files.stream()
                                .map(each -> new BucketSources.Source(
                                        each.location.id(),
                                        each.location.holders().getFirst()))
                                .toList())
                .key();
    }
}
