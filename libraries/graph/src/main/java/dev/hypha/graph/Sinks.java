package dev.hypha.graph;

import dev.hypha.graph.internal.BucketSink;
import dev.hypha.spi.internal.ObjectPath;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/// Opens the sink that a job names by its `type`: a built-in one, or that of a [SinkProvider].
final class Sinks {
    static final Set<String> BUILT_IN = Set.of("files", "none");

    private static final String TYPE = "type";
    private static final String PATH = "path";

    private Sinks() {}

    /// Writes nothing yet.
    static GraphSink of(Map<String, String> values) {
        return new Options("sink", values).make(options -> switch (options.find(TYPE)
                .orElse("none")) {
            case "files" -> {
                String path = options.only(Set.of(TYPE, PATH)).text(PATH);
                yield ObjectPath.is(path)
                        ? new BucketSink(Sources.object(options, PATH, path))
                        : FileSink.into(Path.of(path));
            }
            case "none" -> {
                options.only(Set.of(TYPE));
                yield GraphSink.none();
            }
            default -> {
                SinkProvider provider = Providers.named(SinkProvider.class, SinkProvider::name, options, BUILT_IN);
                yield provider.create(options.only(Providers.withType(provider.options())));
            }
        });
    }
}
