package dev.hypha.build.extension;

import java.util.List;
import java.util.Map;
import org.apache.maven.plugin.MojoExecution;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/// Changes the steps that Maven has planned for a module.
final class Steps {
    private static final List<String> LINT_ARGUMENTS = List.of("-Xplugin:ErrorProne", "-Xdoclint");

    private Steps() {}

    /// Removes the steps that run tests, and returns them.
    static List<MojoExecution> takeTests(List<MojoExecution> plan) {
        List<MojoExecution> tests = plan.stream()
                .filter(step -> step.getArtifactId().equals("maven-surefire-plugin"))
                .toList();
        plan.removeAll(tests);
        return tests;
    }

    /// Removes what `-Dlint` has added.
    static void removeLint(List<MojoExecution> plan) {
        plan.removeIf(step -> step.getArtifactId().equals("spotless-maven-plugin"));
        for (MojoExecution step : plan) {
            if (step.getArtifactId().equals("maven-compiler-plugin")) {
                Xpp3Dom arguments = ownCopy(step, "compilerArgs");
                for (int at = arguments.getChildCount() - 1; at >= 0; at--) {
                    if (LINT_ARGUMENTS.stream()
                            .anyMatch(String.valueOf(arguments.getChild(at).getValue())::startsWith)) {
                        arguments.removeChild(at);
                    }
                }
            }
        }
    }

    /// Sets system properties for the JVMs of a step that runs tests.
    static void setProperties(MojoExecution tests, Map<String, String> properties) {
        Xpp3Dom variables = ownCopy(tests, "systemPropertyVariables");
        properties.forEach((name, value) -> child(variables, name).setValue(value));
    }

    /// Modules may share the configuration that they inherit.
    private static Xpp3Dom ownCopy(MojoExecution step, String parameter) {
        step.setConfiguration(new Xpp3Dom(step.getConfiguration()));
        return child(step.getConfiguration(), parameter);
    }

    private static Xpp3Dom child(Xpp3Dom parent, String name) {
        if (parent.getChild(name) == null) {
            parent.addChild(new Xpp3Dom(name));
        }
        return parent.getChild(name);
    }
}
