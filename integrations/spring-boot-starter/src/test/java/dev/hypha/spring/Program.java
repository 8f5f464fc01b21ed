package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.coordination.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A process of a trial, whose output goes to a file.
record Program(Process process, Path log) implements AutoCloseable {
    static Program start(Path folder, List<String> command) throws IOException {
        Path log = Files.createTempFile(folder, "output", ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return new Program(builder.start(), log);
    }

    /// Waits for output, and returns the pattern's first group.
    String await(String pattern) throws Exception {
        Pattern wanted = Pattern.compile(pattern);
        String output = Eventually.await(
                () -> Files.readString(log), text -> wanted.matcher(text).find() || !process.isAlive());
        Matcher found = wanted.matcher(output);
        assertTrue(found.find(), output);
        return found.group(1);
    }

    /// Waits for the end, and returns the output.
    String endsWith(int code) throws Exception {
        int actual = process.waitFor();
        String output = Files.readString(log);
        assertEquals(code, actual, output);
        return output;
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
