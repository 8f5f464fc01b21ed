package dev.hypha.processes.internal.node;

import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.internal.VisibleDevices;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The environment variables that a class declares for its children, with their placeholders.
final class ChildVariables {
    /// Other braces, as of JSON or of `[0-9]{3}`, stay.
    private static final Pattern PLACEHOLDER = Pattern.compile("(\\$?)\\{([A-Za-z_][\\w./-]*)}");

    private static final String PROCESSORS = "processors";

    /// Tesseract chooses its number of threads itself, and obeys only the limit.
    private static final List<String> OF_THREADS =
            List.of("OMP_NUM_THREADS", "OMP_THREAD_LIMIT", "OPENBLAS_NUM_THREADS", "MKL_NUM_THREADS");

    private final ProcessClass owner;
    private final Set<String> resources;
    private final boolean useProcessors;

    ChildVariables(ProcessClass owner) {
        this.owner = owner;
        Set<String> names = owner.environment().stream()
                .flatMap(each -> PLACEHOLDER.matcher(each).results())
                .filter(each -> each.group(1).isEmpty())
                .map(each -> each.group(2))
                .collect(Collectors.toSet());
        this.useProcessors = names.remove(PROCESSORS) || owner.limitsThreads();
        this.resources = Set.copyOf(names);
    }

    /// The resources that the placeholders name.
    Set<String> resources() {
        return resources;
    }

    /// Whether the variables or threads of a child depend on the processors of its calls.
    boolean useProcessors() {
        return useProcessors;
    }

    /// Adds the variables of one child to those of its node.
    void addTo(Map<String, String> environment, int processors, Map<String, List<Integer>> units) {
        VisibleDevices devices = new VisibleDevices(Optional.ofNullable(environment.get(VisibleDevices.VARIABLE)));
        for (String each : owner.environment()) {
            String name = each.substring(0, each.indexOf('='));
            VisibleDevices numbering =
                    name.equals(VisibleDevices.VARIABLE) ? devices : new VisibleDevices(Optional.empty());
            environment.put(
                    name, PLACEHOLDER.matcher(each.substring(name.length() + 1)).replaceAll(found -> {
                        String word = found.group(2);
                        if (!found.group(1).isEmpty()) {
                            return Matcher.quoteReplacement(environment.getOrDefault(word, ""));
                        }
                        return word.equals(PROCESSORS)
                                ? Integer.toString(processors)
                                : Matcher.quoteReplacement(numbering.select(word, units.getOrDefault(word, List.of())));
                    }));
        }
        // The others would override a number that the user has chosen for OpenMP.
        if (owner.limitsThreads() && !environment.containsKey(OF_THREADS.getFirst())) {
            OF_THREADS.forEach(each -> environment.putIfAbsent(each, Integer.toString(processors)));
        }
    }
}
