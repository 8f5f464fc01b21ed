package dev.hypha.cli.internal.run.worker;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import org.slf4j.LoggerFactory;

/// Leaves functions an empty input, so that neither they nor the tools that they start take the worker's heartbeats.
final class WorkerInput {
    private static final int STANDARD_INPUT = 0;
    private static final int READ_ONLY = 0;

    private WorkerInput() {}

    /// Returns what was the standard input. `cat` takes it over, because Java cannot move a file descriptor.
    /// Slurm sends SIGTERM to each process of a job, and the input must outlast that.
    static InputStream take() {
        InputStream original = System.in;
        System.setIn(InputStream.nullInputStream());
        try {
            Process relay = new ProcessBuilder("/bin/sh", "-c", "trap '' TERM; exec cat")
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .start();
            original.close();
            makeReadable();
            return relay.getInputStream();
        } catch (IOException e) {
            return original; // Windows
        }
    }

    /// Java replaces a closed standard input by a `/dev/null` that is open only for writing. A tool that inherits it
    /// would fail with "Bad file descriptor".
    @SuppressWarnings("restricted") // Java has no other way to replace a file descriptor
    private static void makeReadable() {
        try (Arena arena = Arena.ofConfined()) {
            Linker linker = Linker.nativeLinker();
            MethodHandle open = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("open"), FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
            MethodHandle dup2 = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("dup2"), FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
            int empty = (int) open.invokeExact(arena.allocateFrom("/dev/null"), READ_ONLY);
            int _ = (int) dup2.invokeExact(empty, STANDARD_INPUT);
        } catch (Throwable e) {
            LoggerFactory.getLogger(WorkerInput.class).debug("the standard input stays closed", e);
        }
    }
}
