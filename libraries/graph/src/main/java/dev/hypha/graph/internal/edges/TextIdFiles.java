package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphSource;
import dev.hypha.graph.TextEdges;
import dev.hypha.graph.TextIdSource;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.text.TextException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Files or objects of edges whose ids are texts.
///
/// @param files the same as a source with numbers
public record TextIdFiles(GraphSource files) implements TextIdSource {
    /// The source that says where the files are.
    public static GraphSource filesOf(GraphSource source) {
        return source instanceof TextIdFiles(GraphSource files) ? files : source;
    }

    @Override
    public boolean directed() {
        return files.directed();
    }

    @Override
    public boolean weighted() {
        return files.weighted();
    }

    @Override
    public boolean edgesNameVertices() {
        return files.edgesNameVertices();
    }

    @Override
    public void scanTexts(TextConsumer texts) throws IOException {
        if (files instanceof BucketEdges objects) {
            objects.withCopies(copies -> scan(copies, texts));
        } else {
            scan(files, texts);
        }
    }

    private static void scan(GraphSource local, TextConsumer texts) throws IOException {
        EdgeParts parts = local instanceof EdgeParts listed ? listed : EdgeParts.of((TextEdges) local);
        SourceNotes.pass(parts.notes(), texts);
        TextIdReader reader = new TextIdReader(parts.source(), texts);
        try {
            for (Path part : parts.vertices()) {
                reader.scanVertices(part);
            }
            long rows = 0;
            for (Path part : parts.edges()) {
                rows += reader.scanEdges(part);
            }
            SourceNotes.pass(reader.notes(), texts);
            if (rows == 0 && parts.vertices().isEmpty()) {
                SourceNotes.pass(List.of(parts.source() + " has no edges; is it the right file?"), texts);
            }
        } catch (TextException e) {
            throw EdgeReader.refusal(e);
        }
    }

    @Override
    public String toString() {
        return Descriptions.of(files);
    }
}
