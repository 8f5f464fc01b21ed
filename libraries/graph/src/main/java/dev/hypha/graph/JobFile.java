package dev.hypha.graph;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.checkpoint.spi.CheckpointStoreProvider;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.JobSpec.Checkpointing;
import dev.hypha.graph.JobSpec.Execution;
import dev.hypha.graph.JobSpec.Schema;
import dev.hypha.graph.JobSpec.State;
import dev.hypha.graph.internal.Failures;
import dev.hypha.jobs.internal.StoreSettings;
import dev.hypha.spi.internal.TextFiles;
import dev.hypha.yaml.internal.YamlDocument;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;

/// Reads a [JobSpec] from YAML or JSON (which is valid YAML too).
///
/// ```yaml
/// name: ranks
/// source: {type: edges, path: /data/web.e.gz}
/// algorithm: {name: pagerank, damping: 0.85, iterations: 20}
/// sink: {type: files, path: /data/ranks}
/// execution: {workers: 3, partitions: 12, partitioner: edge-balanced}
/// checkpoint: {every: 5, store: file, path: /data/checkpoints}
/// ```
///
/// Values are read as text: no objects are constructed from them. Unknown keys, duplicate keys, lists and values of
/// the wrong kind are refused, each with its path. Anchors and merge keys (`<<: *name`) work.
public final class JobFile {
    private final Problems problems;
    private final JobSections sections;

    private JobFile(MappingNode job, Problems problems) {
        this.problems = problems;
        sections = new JobSections(job, problems);
    }

    /// Reads a file.
    ///
    /// @param file YAML or JSON
    /// @return the job
    /// @throws GraphException if it cannot be read, or does not describe a job
    public static JobSpec read(Path file) {
        try {
            return JobPaths.checked(parse(file.toString(), TextFiles.read(file)));
        } catch (CharacterCodingException e) {
            throw new GraphException(
                    Kind.SPECIFICATION,
                    "the job file " + file + " is no text in UTF-8, UTF-16 or UTF-32; save it as UTF-8");
        } catch (IOException e) {
            throw Failures.unreadable(Kind.SPECIFICATION, "the job file " + file + " cannot be read", e);
        }
    }

    /// Parses the text of a job file.
    ///
    /// @param text YAML or JSON
    /// @return the job
    /// @throws GraphException if it does not describe a job
    public static JobSpec parse(String text) {
        return JobPaths.checked(parse("the job", text));
    }

    /// Parses a job whatever its paths are.
    static JobSpec parse(String label, String text) {
        Problems problems = new Problems();
        Optional<Node> root;
        try {
            root = YamlDocument.read(
                    text, LoadSettings.builder().setLabel(label).setAllowNonScalarKeys(true), problems::add);
        } catch (YamlEngineException e) {
            throw new GraphException(Kind.SPECIFICATION, "the job is no YAML or JSON", e);
        }
        if (root.orElse(null) instanceof MappingNode mapping) {
            return new JobFile(mapping, problems).spec();
        }
        throw new GraphException(
                Kind.SPECIFICATION,
                "the job has keys and values, such as 'name: ranks', and this one "
                        + (root.isEmpty() ? "is empty" : "is something else, such as a list"));
    }

    /// Writes a job in the format that [#parse] reads.
    ///
    /// @param spec the job
    /// @return JSON (RFC 8259)
    public static String json(JobSpec spec) {
        return Json.write(map(spec));
    }

    /// Converts a job to keys and values.
    static Map<String, Object> map(JobSpec spec) {
        Map<String, Object> job = new LinkedHashMap<>();
        job.put("name", spec.name());
        job.put("source", new TreeMap<>(spec.source()));
        if (!spec.schema().equals(Schema.PLAIN)) {
            Map<String, Object> graph = new LinkedHashMap<>();
            graph.put("directed", Boolean.toString(spec.schema().directed()));
            graph.put("weighted", Boolean.toString(spec.schema().weighted()));
            job.put("graph", graph);
        }
        Map<String, Object> algorithm = new LinkedHashMap<>(Map.of("name", spec.algorithm()));
        algorithm.putAll(new TreeMap<>(spec.parameters()));
        job.put("algorithm", algorithm);
        job.put("sink", new TreeMap<>(spec.sink()));
        Map<String, Object> execution = new LinkedHashMap<>();
        execution.put("workers", spec.execution().workers());
        execution.put("workers-per-node", spec.execution().workersPerNode());
        execution.put("partitions", spec.execution().partitions());
        execution.put("partitioner", spec.execution().partitioner());
        execution.put("supersteps", spec.execution().supersteps());
        execution.put("selector", spec.execution().selector());
        job.put("execution", execution);
        if (spec.checkpoint().every() > 0) {
            Map<String, Object> checkpoint =
                    new LinkedHashMap<>(new TreeMap<>(spec.checkpoint().options()));
            checkpoint.put("every", spec.checkpoint().every());
            checkpoint.put("store", spec.checkpoint().store());
            job.put("checkpoint", checkpoint);
        }
        if (!spec.state().equals(State.MEMORY)) {
            job.put(
                    "state",
                    new TreeMap<>(Map.of(
                            "type", spec.state().type(), "path", spec.state().path())));
        }
        return job;
    }

    private Map<String, String> section(String name) {
        return sections.get(name);
    }

    private JobSpec spec() {
        Map<String, String> parameters = new HashMap<>(section("algorithm"));
        Optional<String> algorithm = Optional.ofNullable(parameters.remove(JobSections.NAME));
        problems.check(sections.name().isPresent(), "name is missing");
        problems.check(algorithm.isPresent(), "algorithm.name is missing");
        Schema schema = make("graph", JobFile::schema).orElse(Schema.PLAIN);
        Execution execution = make("execution", JobFile::execution).orElse(Execution.of(1));
        Checkpointing checkpointing =
                section("checkpoint").isEmpty() ? Checkpointing.NONE : checkpointing(section("checkpoint"));
        State state = make("state", JobFile::state).orElse(State.MEMORY);
        // The job itself checks the rest, as far as that is possible when there are other errors already.
        Optional<JobSpec> spec = problems.of(
                "",
                () -> new JobSpec(
                        sections.name().orElse("nameless"),
                        section("source"),
                        schema,
                        algorithm.orElse("wcc"),
                        algorithm.isPresent() ? parameters : Map.of(),
                        section("sink"),
                        execution,
                        checkpointing,
                        state));
        problems.refuse();
        return spec.orElseThrow();
    }

    private <T> Optional<T> make(String section, Function<Options, T> maker) {
        return problems.of(section, () -> new Options(section, section(section)).make(maker));
    }

    private static Schema schema(Options options) {
        options.only(Set.of("directed", "weighted"));
        return new Schema(options.flag("directed", true), options.flag("weighted", false));
    }

    private static Execution execution(Options options) {
        options.only(Set.of("workers", "workers-per-node", "partitions", "partitioner", "supersteps", "selector"));
        int workers = options.number("workers", 1);
        Execution plain = Execution.of(Math.max(workers, 1));
        return new Execution(
                workers,
                options.number("workers-per-node", plain.workersPerNode()),
                options.number("partitions", plain.partitions()),
                options.find("partitioner").orElse(plain.partitioner()),
                options.number("supersteps", plain.supersteps()),
                options.find("selector").orElse(plain.selector()));
    }

    private static void checkStore(String store, Options options) {
        if (store.isEmpty()) {
            return; // this is reported already
        }
        try {
            if (!StoreSettings.isShared(store)) {
                throw options.wrong(
                        "store",
                        "is one that the nodes of a job share, such as file, redis or jdbc, was '" + store + "'");
            }
            CheckpointStoreProvider provider = CheckpointStores.provider(store);
            Set<String> known = new TreeSet<>(provider.options());
            known.addAll(Set.of("every", "store"));
            options.only(known);
            provider.requiredOptions().stream().sorted().forEach(options::text); // reports those that are missing
        } catch (CheckpointException e) {
            throw options.wrong("store", "is of no use: " + e.getMessage());
        }
    }

    private static State state(Options options) {
        options.only(Set.of("type", "path"));
        return new State(
                options.find("type").orElse(State.MEMORY.type()),
                options.find("path").orElse(""));
    }

    /// Reads the checkpointing section. Options that are not the engine's belong to the store.
    private Checkpointing checkpointing(Map<String, String> section) {
        Map<String, String> rest = new HashMap<>(section);
        rest.remove("every");
        rest.remove("store");
        return make("checkpoint", options -> {
                    long every = options.number("every");
                    String store = options.text("store");
                    checkStore(store, options);
                    if (every != (int) every) {
                        throw options.wrong("every", "is a number of 32 bits, was " + every);
                    }
                    return new Checkpointing((int) every, store, rest);
                })
                .orElse(Checkpointing.NONE);
    }
}
