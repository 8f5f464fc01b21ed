package dev.hypha.cli.internal.run.keeper;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Variables that pass through a helper's JVM to the one that it starts. A prefix keeps them from acting on the helper.
public final class HiddenVariables {
    /// `host.sh` uses it too.
    private static final String PREFIX = "FOR_HYPHA_WORKER_";

    private HiddenVariables() {}

    /// Adds variables to the environment of a helper, and hides the options for Java that are there already.
    public static void hide(Map<String, String> variables, Map<String, String> environment) {
        for (String name : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            Optional.ofNullable(environment.remove(name)).ifPresent(value -> environment.put(PREFIX + name, value));
        }
        variables.forEach((name, value) -> environment.put(PREFIX + name, value));
    }

    /// Gives the variables their own names, in the environment of what the helper starts.
    public static void reveal(Map<String, String> environment) {
        for (String name : List.copyOf(environment.keySet())) {
            if (name.startsWith(PREFIX)) {
                environment.put(name.substring(PREFIX.length()), environment.remove(name));
            }
        }
    }
}
