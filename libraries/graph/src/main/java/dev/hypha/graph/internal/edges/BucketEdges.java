package dev.hypha.graph.internal.edges;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.internal.Failures;
import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.text.internal.ListedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A graph whose files are objects. Each node downloads them once, and reads its copies as it would read files.
///
/// @param paths that of the edges, and that of the vertices if there is one; each an object, a prefix or a pattern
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

    /// The versions that are there now, one for each path.
    public List<String> currentEtags() throws IOException {
        return etagsOf(current(new ArrayList<>()));
    }

    private static List<String> etagsOf(List<List<StoredObject>> objects) {
        return objects.stream()
                .map(parts -> parts.size() == 1
                        ? parts.getFirst().etag()
                        : UUID.nameUUIDFromBytes(parts.stream()
                                        .map(StoredObject::etag)
                                        .collect(Collectors.joining(" "))
                                        .getBytes(UTF_8))
                                .toString())
                .toList();
    }

    private List<List<StoredObject>> current(List<String> notes) throws IOException {
        ObjectStore store = ObjectStore.get();
        List<List<StoredObject>> objects = new ArrayList<>();
        for (ObjectPath path : paths) {
            Optional<StoredObject> packed =
                    mayBePacked ? store.stat(new ObjectPath(path.bucket(), path.key() + ".gz")) : Optional.empty();
            Optional<StoredObject> named = packed.isPresent() || path.key().isEmpty() ? packed : store.stat(path);
            objects.add(
                    named.isPresent()
                            ? List.of(named.get())
                            : EdgeParts.list(path.toString(), notes).stream()
                                    .map(each -> ((ListedFile.Stored) each).object())
                                    .toList());
        }
        return objects;
    }

    public void withCopies(Reading reading) throws IOException {
        try {
            List<String> notes = new ArrayList<>();
            List<List<StoredObject>> objects = current(notes);
            if (!etags.isEmpty() && !etagsOf(objects).equals(etags)) {
                throw ObjectStoreException.Kind.CHANGED.because(
                        "it was replaced after the job was submitted; submit the job again");
            }
            try (ObjectCopies copies = ObjectStore.get()
                    .copies(objects.stream().flatMap(List::stream).toList())) {
                List<Path> files = copies.paths();
                int edges = objects.getFirst().size();
                GraphSource single = local.apply(files);
                reading.read(
                        files.size() == paths.size() && notes.isEmpty()
                                ? single
                                : new EdgeParts(
                                        EdgeReader.ofFiles(single).orElseThrow().source(),
                                        files.subList(0, edges),
                                        files.subList(edges, files.size()),
                                        notes));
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
