package dev.hypha.stream;

import dev.hypha.DistributedRuntime;
import dev.hypha.stream.internal.data.Json;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.state.Resumption;
import dev.hypha.text.Options;
import dev.hypha.text.YamlValues;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A stream job for a cluster, as a job file describes it. It names its program, sources and sinks, whose classes are
/// on the nodes. Immutable.
///
/// ```yaml
/// name: views
/// program: {name: views-by-page, disorder: 5s}
/// delivery: exactly-once
/// sources:
///   views: {type: json-lines, path: /data/views}
/// sinks:
///   counts: {type: files, path: /data/counts}
/// execution: {workers: 3}
/// checkpoint: {every: 5s, store: file, path: /data/checkpoints}
/// ```
public final class StreamSpec {
    private static final int LENGTH_MAX = 1 << 18;

    final Map<String, Object> values;

    private StreamSpec(Map<String, Object> values) {
        this.values = values;
    }

    /// Reads a job from YAML or JSON. Its content is checked by [#dryRun], and when it is submitted.
    ///
    /// @throws StreamException if the text is neither
    public static StreamSpec parse(String text) {
        if (text.length() > LENGTH_MAX) {
            throw Plan.mistake("a job has at most " + LENGTH_MAX + " characters, and this one has more");
        }
        List<String> problems = new ArrayList<>();
        Optional<Map<String, Object>> values = YamlValues.read(text, "the job", LENGTH_MAX, problems::add);
        if (!problems.isEmpty()) {
            throw Plan.mistake("the job cannot be read: " + String.join("; ", problems));
        }
        return new StreamSpec(values.orElseThrow());
    }

    /// Reads a job file in UTF-8, UTF-16 or UTF-32.
    ///
    /// @throws StreamException if it cannot be read
    public static StreamSpec read(Path file) {
        try {
            return parse(YamlValues.text(file, LENGTH_MAX));
        } catch (IOException e) {
            throw new StreamException(
                    StreamException.Kind.PROGRAM,
                    "the job file " + file + " cannot be read: "
                            + (e instanceof CharacterCodingException
                                    ? "it is not in UTF-8, UTF-16 or UTF-32; save it as UTF-8"
                                    : e),
                    e);
        }
    }

    /// Whether the text of a job file describes a stream rather than a graph job: it has `program`, `sources` or
    /// `sinks`, and no `algorithm`.
    public static boolean isStream(String text) {
        Options top = new Options(
                "", YamlValues.read(text, "the job", LENGTH_MAX, _ -> {}).orElse(Map.of()), _ -> {});
        return top.value("algorithm").isEmpty()
                && Stream.of("program", "sources", "sinks")
                        .anyMatch(key -> top.value(key).isPresent());
    }

    /// The same job with another number of workers.
    public StreamSpec workers(int count) {
        return with("execution", "workers", count);
    }

    /// The same job, which starts from a savepoint instead of its own newest checkpoint.
    public StreamSpec from(String savepoint) {
        return with("resume", "from", savepoint);
    }

    /// The same job, which drops the state with these names if it does not fit the program.
    public StreamSpec dropState(List<String> names) {
        return with("resume", "drop-state", List.copyOf(names));
    }

    /// The same job, which may continue from a checkpoint although later results were published.
    public StreamSpec acceptDuplicatesFrom(long checkpoint) {
        return with("resume", "accept-duplicates", checkpoint);
    }

    /// The same job, with [StreamJob#resetEventTime].
    public StreamSpec resetEventTime() {
        return with("resume", "reset-event-time", true);
    }

    StreamSpec pinned(DistributedRuntime runtime) throws InterruptedException {
        return new StreamSpec(UnitVersions.pin(runtime, values));
    }

    private StreamSpec with(String section, String key, Object value) {
        Options top = new Options("", values, problem -> {
            throw Plan.mistake(problem);
        });
        return new StreamSpec(replace(values, section, replace(top.map(section), key, value)));
    }

    private static Map<String, Object> replace(Map<String, Object> map, String key, Object value) {
        Map<String, Object> changed = new LinkedHashMap<>(map);
        changed.keySet().removeIf(each -> Options.bare(each).equals(Options.bare(key)));
        changed.put(key, value);
        return changed;
    }

    /// Checks the job with the classes of this process, and compares it with its stored state. Changes nothing.
    ///
    /// @throws StreamException if it has mistakes
    public StreamPreview dryRun() {
        try (OpenJob open = new OpenJob(this, "", Optional.empty())) {
            return new Resumption(open.get()).preview();
        }
    }

    /// The job as JSON, which [#parse] reads.
    public String json() {
        return Json.write(values);
    }
}
