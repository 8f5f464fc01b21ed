package dev.hypha.cli.internal.run.program;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Compiled code, with what its build or its archive says about it.
///
/// @param code a jar or a folder
/// @param libraries jars or folders
record Application(Path code, List<Path> libraries, Optional<String> mainClass) {
    Application(Path code) {
        this(code, List.of(), Optional.empty());
    }
}
