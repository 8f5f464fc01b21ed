package dev.hypha.cli.internal.run.program;

import dev.hypha.cli.internal.classpath.FunctionsLoader;
import java.nio.file.Path;
import java.util.List;

/// A program that is ready to run.
///
/// @param jars its own code, and then its libraries
/// @param classes loads them in this JVM
public record Program(List<Path> jars, String mainClass, FunctionsLoader classes) {}
