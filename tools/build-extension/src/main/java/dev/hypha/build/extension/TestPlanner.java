package dev.hypha.build.extension;

import java.io.IOException;
import java.util.List;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;

/// Decides which checks of a module run, and how soon. Without `.ci/run`, all do.
interface TestPlanner {
    /// Runs one execution of Surefire.
    interface Surefire {
        /// Returns false if it has failed.
        boolean run(MojoExecution step);
    }

    /// Some of the tests of a module.
    record Part(Urgency urgency, Work work) {}

    /// Runs a [Part].
    interface Work {
        void run(Surefire surefire) throws IOException;
    }

    /// Changes the steps of a module before it is built.
    default void beforeBuild(MavenProject module, List<MojoExecution> plan) throws IOException {}

    /// Learns that a module is built.
    default void afterBuild(MavenProject module) throws IOException {}

    /// The urgency of the first part of a module, which is known before it is built.
    default Urgency urgencyOf(MavenProject module) {
        return Urgency.OTHER;
    }

    /// Splits the tests of a module into parts, which run one after the other.
    default List<Part> parts(MavenProject module, List<MojoExecution> tests) {
        return List.of(new Part(Urgency.OTHER, surefire -> {
            for (MojoExecution step : tests) {
                surefire.run(step);
            }
        }));
    }

    /// Learns that the build ends, and how many tests have run.
    default void finish(int testsRun) throws IOException {}
}
