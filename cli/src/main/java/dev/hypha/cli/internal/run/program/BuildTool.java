package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Runs Maven or its resolver. Standard input and output stay the program's.
record BuildTool(List<String> command, Path folder, Map<String, String> environment) {
    /// Returns the exit code.
    ///
    /// @param output gets each line that the tool prints
    int run(String input, Consumer<String> output) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        builder.environment().remove("JDK_JAVA_OPTIONS"); // they are the program's, such as a debugger's port
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy, "hypha-run-build"));
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        } catch (IOException e) {
            // It has ended already, and its output says why.
        }
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().filter(line -> !line.startsWith("Picked up ")).forEach(output);
        }
        return process.onExit().join().exitValue();
    }
}
