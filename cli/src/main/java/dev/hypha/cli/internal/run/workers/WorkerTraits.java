package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The labels and resources of a run's workers. A key such as `big-1:gpu` is for one worker, and overrides `gpu`.
public record WorkerTraits(Map<String, String> labels, Map<String, Long> resources) {
    /// Reads the values of `--label` and `--resource`.
    ///
    /// @throws IllegalArgumentException if an amount is wrong, or a key names no worker
    public static WorkerTraits of(Map<String, String> labels, Map<String, String> resources, List<String> workers) {
        labels.keySet().forEach(key -> check("--label", key, workers));
        Map<String, Long> amounts = new HashMap<>();
        resources.forEach((key, text) -> {
            check("--resource", key, workers);
            amounts.put(key, amount(key.substring(key.indexOf(':') + 1), text));
        });
        return new WorkerTraits(labels, amounts);
    }

    private static void check(String option, String key, List<String> workers) {
        int colon = key.indexOf(':');
        if (key.substring(colon + 1).isBlank()) {
            throw new IllegalArgumentException(option + " needs a name before its =, as in gpu=1");
        } else if (colon >= 0 && !workers.contains(key.substring(0, colon))) {
            throw new IllegalArgumentException(option + " " + key + " is for the worker '" + key.substring(0, colon)
                    + "', but the workers are " + String.join(", ", workers));
        }
    }

    private static long amount(String name, String text) {
        try {
            long amount = NeedResources.isMemory(name)
                    ? MemorySizes.parseBytes(text)
                    : Long.parseLong(text.strip().replace("_", ""));
            if (amount >= 0) {
                return amount;
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw new IllegalArgumentException("--resource " + name + " must be "
                + (NeedResources.isMemory(name) ? "a size such as 2GB" : "a whole number of at least 0") + ", was '"
                + text + "'");
    }

    Assignment.Traits of(String worker) {
        return new Assignment.Traits(select(labels, worker), select(resources, worker));
    }

    /// The named resources that each worker has.
    List<String> commonResources() {
        return resources.keySet().stream()
                .filter(key -> !key.contains(":") && !NeedResources.isNeed(key))
                .sorted()
                .toList();
    }

    /// Whether a worker has something that the others lack.
    boolean singlesOut(String worker) {
        return Stream.concat(labels.keySet().stream(), resources.keySet().stream())
                .anyMatch(key -> key.startsWith(worker + ":"));
    }

    private static <V> Map<String, V> select(Map<String, V> all, String worker) {
        Map<String, V> own = new HashMap<>();
        all.forEach((key, value) -> {
            if (key.startsWith(worker + ":")) {
                own.put(key.substring(worker.length() + 1), value);
            } else if (!key.contains(":")) {
                own.putIfAbsent(key, value);
            }
        });
        return own;
    }
}
