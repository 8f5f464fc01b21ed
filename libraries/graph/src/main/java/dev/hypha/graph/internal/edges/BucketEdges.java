package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.internal.Failures;
import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A graph whose files are objects. Each node downloads them once, and reads its copies as it would read files.
///
/// @param paths that of the edges, and that of the vertices if there is one
/// @param mayBePacked whether an object with `.gz` behind its name comes first
/// @param etags the versions that were there at the submission; none before it
/// @param local makes the source of the copies
public record BucketEdges(
        List<ObjectPath> paths,
        boolean mayBePacked,
        List<String> etags,
        JobSpec.Schema schema,
        Function<List<Path>, GraphSource> local)
        implements GraphSource {
    /// The option of a source that has [#etags].
    public static final String ETAGS = "etags";

    /// Work with the copies.
    public interface Reading {
        void read(GraphSource copies) throws IOException;
    }

    /// The objects, as they are now.
    public List<StoredObject> current() throws IOException {
        ObjectStore store = ObjectStore.get();
        List<StoredObject> objects = new ArrayList<>();
        for (ObjectPath path : paths) {
            Optional<StoredObject> packed =
                    mayBePacked ? store.stat(new ObjectPath(path.bucket(), path.key() + ".gz")) : Optional.empty();
            objects.add((packed.isPresent() || path.key().isEmpty() ? packed : store.stat(path))
                    .orElseThrow(() -> new IOException(
                            "there is no object " + path + "; name one object, and mind its letter case")));
        }
        return objects;
    }

    public void withCopies(Reading reading) throws IOException {
        try {
            List<StoredObject> objects = current();
            if (!etags.isEmpty()
                    && !objects.stream().map(StoredObject::etag).toList().equals(etags)) {
                throw ObjectStoreException.Kind.CHANGED.because(
                        "it was replaced after the job was submitted; submit the job again");
            }
            try (ObjectCopies copies = ObjectStore.get().copies(objects)) {
                reading.read(local.apply(copies.paths()));
            }
        } catch (GraphException e) {
            throw Failures.of(ObjectCopies.withObjects(String.valueOf(e.getMessage())));
        }
    }

    @Override
    public boolean directed() {
        return schema.directed();
    }

    @Override
    public boolean weighted() {
        return schema.weighted();
    }

    @Override
    public boolean edgesNameVertices() {
        return paths.size() == 1;
    }

    @Override
    public void scanVertices(VertexConsumer vertices) throws IOException {
        withCopies(copies -> copies.scanVertices(vertices));
    }

    @Override
    public void scanEdges(EdgeConsumer edges) throws IOException {
        withCopies(copies -> copies.scanEdges(edges));
    }

    @Override
    public String toString() {
        return paths.getFirst().toString();
    }
}
