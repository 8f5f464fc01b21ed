package dev.hypha.build.junit;

import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;

/// Leaves out the classes that `.ci/run` remembers, or all but those that it runs first. `build-extension` names them.
public final class ChosenClasses implements PostDiscoveryFilter {
    private final List<String> without = names("hypha.test.without");
    private final List<String> only = names("hypha.test.only");

    /// Called by JUnit.
    public ChosenClasses() {}

    private static List<String> names(String property) {
        String names = System.getProperty(property, "");
        return names.isEmpty() ? List.of() : List.of(names.split(",", -1));
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(TopClass.of(test.getUniqueId())
                .map(name -> !without.contains(name) && (only.isEmpty() || only.contains(name)))
                .orElse(true));
    }
}
