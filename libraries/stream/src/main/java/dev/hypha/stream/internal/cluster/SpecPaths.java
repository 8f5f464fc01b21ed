package dev.hypha.stream.internal.cluster;

import dev.hypha.jobs.internal.JobPath;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.text.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the paths in the sections of a job by the names of their keys. That needs no class of the application, and
/// covers the options of extensions.
public final class SpecPaths {
    private SpecPaths() {}

    /// The paths of a job.
    public static List<JobPath> of(Map<String, Object> job) {
        List<JobPath> paths = new ArrayList<>();
        job.forEach((key, section) -> {
            if (Options.bare(key).equals("sources") && section instanceof Map<?, ?> sources) {
                sources.values().forEach(source -> addSource(source, paths));
            } else if (Options.bare(key).equals("sinks") && section instanceof Map<?, ?> sinks) {
                sinks.values().forEach(sink -> add(sink, false, paths));
            } else if (!key.startsWith("x-")) {
                add(section, false, paths);
            }
        });
        return paths;
    }

    private static void addSource(Object source, List<JobPath> paths) {
        if (!(source instanceof Map<?, ?> section)) {
            return;
        }
        String pattern = new Options("", Erasure.of(section), _ -> {}).text("pattern", "");
        section.forEach((key, value) -> {
            if (Options.bare(String.valueOf(key)).equals("path") && isText(value)) {
                paths.add(input(value.toString().strip(), pattern));
            } else {
                add(value, namesPath(key), paths);
            }
        });
    }

    private static JobPath input(String path, String pattern) {
        int star = path.indexOf('*');
        if (star < 0) {
            return JobPath.input(path, Optional.of(pattern).filter(it -> !it.isEmpty()));
        }
        int name = Math.max(path.lastIndexOf('/', star), path.lastIndexOf('\\', star)) + 1;
        return JobPath.input(
                path.substring(0, name), Optional.of(path.substring(name).replace('\\', '/')));
    }

    private static void add(@Nullable Object value, boolean isPath, List<JobPath> paths) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, inner) -> add(inner, isPath || namesPath(key), paths));
        } else if (value instanceof List<?> list) {
            list.forEach(each -> add(each, isPath, paths));
        } else if (isPath && isText(value)) {
            paths.add(JobPath.of(String.valueOf(value).strip()));
        }
    }

    private static boolean isText(@Nullable Object value) {
        return value != null
                && !(value instanceof Map || value instanceof List)
                && !value.toString().isBlank();
    }

    private static boolean namesPath(Object key) {
        return JobPath.isNamedBy(Options.bare(String.valueOf(key)));
    }
}
