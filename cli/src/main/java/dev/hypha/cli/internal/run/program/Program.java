package dev.hypha.cli.internal.run.program;

import dev.hypha.cli.internal.classpath.ClassPathEntry;
import dev.hypha.cli.internal.classpath.FunctionsLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A program that is ready to run.
///
/// @param jars its own code, and then its libraries
/// @param classes loads them in this JVM
/// @param seesDurable whether that finds Hypha's library of durable calls
public record Program(List<Path> jars, String mainClass, FunctionsLoader classes, boolean seesDurable) {
    /// A program whose jars are complete, and do not change.
    public static Program of(List<Path> jars, String mainClass, boolean seesDurable) throws IOException {
        FunctionsLoader classes =
                new FunctionsLoader(jars.stream().map(ClassPathEntry::new).toList(), HyphaModules.visible(seesDurable));
        return new Program(jars, mainClass, classes.forRun(), seesDurable);
    }

    /// Makes its classes those of this thread. Registering all JDBC drivers takes a tenth of a small program's start.
    public void install() throws IOException {
        if (jars.size() > 1 || JarClasses.mayUseJdbc(jars.getFirst())) {
            classes.install();
        } else {
            classes.makeContext();
        }
    }

    /// Whether it is more than one jar of classes.
    public boolean hasResources() throws IOException {
        return jars.size() > 1 || JarClasses.hasResources(jars.getFirst());
    }
}
