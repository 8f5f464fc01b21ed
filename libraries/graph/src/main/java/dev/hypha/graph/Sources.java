package dev.hypha.graph;

import dev.hypha.graph.JobSpec.Schema;
import dev.hypha.graph.internal.edges.BucketEdges;
import dev.hypha.graph.internal.edges.JobQuery;
import dev.hypha.graph.internal.edges.QueryEdges;
import dev.hypha.graph.internal.edges.TextIdFiles;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.text.TextFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Opens the source that a job names by its `type`: a built-in one, or that of a [SourceProvider].
final class Sources {
    static final Set<String> BUILT_IN = Set.of("edges", "graphalytics", "query", "rmat");

    private static final String TYPE = "type";
    private static final String IDS = "ids";
    private static final String PATH = "path";

    private Sources() {}

    /// Opens the source that a section of a job describes. Reads no file.
    ///
    /// @param values the section `source`
    /// @param schema the kind of the graph
    /// @throws GraphException if the section is invalid, with the paths of all errors
    static GraphSource of(Map<String, String> values, Schema schema) {
        return new Options("source", values).make(options -> {
            String type = options.text(TYPE);
            return switch (type) {
                case "edges" -> hasTextIds(options) ? new TextIdFiles(edges(options, schema)) : edges(options, schema);
                case "query" -> query(options, values.keySet(), schema);
                case "graphalytics" -> {
                    if (options.find(PATH).filter(ObjectPath::is).isPresent()) {
                        String base = options.only(Set.of(TYPE, PATH, BucketEdges.ETAGS))
                                .text(PATH);
                        yield new BucketEdges(
                                List.of(object(options, PATH, base + ".e"), object(options, PATH, base + ".v")),
                                true,
                                etags(options),
                                schema,
                                files -> new EdgeListSource(
                                        Optional.of(files.getLast()),
                                        files.getFirst(),
                                        schema.directed(),
                                        schema.weighted()));
                    }
                    Path base = Path.of(options.only(Set.of(TYPE, PATH)).text(PATH));
                    yield EdgeListSource.graphalytics(base, schema.directed(), schema.weighted());
                }
                case "rmat" -> {
                    options.only(Set.of(TYPE, "scale", "edge-factor", "seed"));
                    if (!schema.equals(Schema.PLAIN)) {
                        throw options.wrong(TYPE, "is rmat, whose graphs are directed and have no weights");
                    }
                    yield new RmatSource(
                            options.number("scale", 16),
                            options.number("edge-factor", 16),
                            options.find("seed").isPresent() ? options.number("seed") : 1);
                }
                default -> {
                    SourceProvider provider =
                            Providers.named(SourceProvider.class, SourceProvider::name, options, BUILT_IN);
                    yield provider.create(options.only(Providers.withType(provider.options())), schema);
                }
            };
        });
    }

    private static boolean hasTextIds(Options options) {
        String ids = options.find(IDS).orElse("number");
        return switch (ids.toLowerCase(Locale.ROOT)) {
            case "text" -> true;
            case "number" -> false;
            default -> throw options.wrong(IDS, "is number or text, was '" + ids + "'");
        };
    }

    private static GraphSource query(Options options, Set<String> keys, Schema schema) {
        Set<String> known = new TreeSet<>(Set.of(TYPE, IDS, "query"));
        List<JobQuery.Table> tables = new ArrayList<>();
        for (String key : new TreeSet<>(keys)) {
            if (key.startsWith(JobQuery.TABLES)) {
                String name = key.substring(JobQuery.TABLES.length());
                known.addAll(List.of(key, "columns." + name, "formats." + name));
                tables.add(new JobQuery.Table(
                        name,
                        options.text(key),
                        options.find("columns." + name).orElse(""),
                        options.find("formats." + name).orElse("")));
            }
        }
        if (tables.isEmpty()) {
            throw options.wrong(
                    "tables", "is missing; it names the files of the query, as in {edges: /data/e.parquet}");
        }
        QueryEdges edges = new QueryEdges(new JobQuery(options.only(known).text("query"), tables), schema);
        return hasTextIds(options) ? edges.withTextIds() : edges;
    }

    private static GraphSource edges(Options options, Schema schema) {
        Set<String> known = new TreeSet<>(TextFormat.OPTIONS);
        known.addAll(Set.of(TYPE, PATH, IDS, "vertices", "columns", "vertex-column", "adjacency"));
        boolean isInBucket = options.find(PATH).filter(ObjectPath::is).isPresent();
        if (isInBucket) {
            known.add(BucketEdges.ETAGS);
        }
        options.only(known);
        TextFormat text = TextFormat.NUMBERS;
        for (String each : TextFormat.OPTIONS) {
            if (options.find(each).isPresent()) {
                try {
                    text = text.with(each, options.text(each));
                } catch (IllegalArgumentException e) {
                    throw options.wrong(each, String.valueOf(e.getMessage()));
                }
            }
        }
        List<String> columns = options.find("columns")
                .map(names -> List.of(names.split(",", -1)))
                .orElse(List.of());
        EdgeFormat format =
                new EdgeFormat(text, columns, options.find("vertex-column"), options.flag("adjacency", false));
        List<String> keys = options.find("vertices").isPresent() ? List.of(PATH, "vertices") : List.of(PATH);
        Function<List<Path>, GraphSource> local = files -> new TextEdges(
                files.stream().skip(1).findFirst(), files.getFirst(), schema.directed(), schema.weighted(), format);
        return isInBucket
                ? new BucketEdges(
                        keys.stream()
                                .map(key -> object(options, key, options.text(key)))
                                .toList(),
                        false,
                        etags(options),
                        schema,
                        local)
                : local.apply(keys.stream().map(options::text).map(Path::of).toList());
    }

    static ObjectPath object(Options options, String key, String path) {
        try {
            return ObjectPath.parse(path);
        } catch (IllegalArgumentException e) {
            throw options.wrong(key, String.valueOf(e.getMessage()));
        }
    }

    private static List<String> etags(Options options) {
        return options.find(BucketEdges.ETAGS)
                .map(all -> List.of(all.split(" ", -1)))
                .orElse(List.of());
    }
}
