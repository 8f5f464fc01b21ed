package dev.hypha.processes;

import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Functions with every fault.
@OwnProcess(memory = "256MB", javaOptions = Nodes.QUICK)
final class Parser {
    private static final List<Object> KEPT = new ArrayList<>();

    private Parser() {}

    /// Returns the number of its attempt, unless the input names a fault.
    @DistributedFunction(idempotent = true)
    static int parse(String input) throws Throwable {
        switch (input) {
            case "crash" -> {
                System.out.println("reading page 7");
                callNative("strlen", 0);
            }
            case "abort" -> callNative("abort", 0);
            case "exit" -> System.exit(3);
            case "exit like a signal" -> System.exit(137);
            case "sleep" -> Thread.sleep(Duration.ofDays(1));
            case "loop" -> forEver(Thread::onSpinWait);
            case "heap" -> forEver(() -> KEPT.add(new byte[1 << 20]));
            case "leak" -> forEver(Parser::leakNative);
            case "program" ->
                new ProcessBuilder("sh", "-c", "(head -c 300000000 /dev/zero; sleep 600) | tail")
                        .start()
                        .waitFor();
            case "forks" ->
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "x=$(yes | head -c 20000000); for i in $(seq 15); do (sleep 2; :) & done; wait")
                        .start()
                        .waitFor();
            default -> {}
        }
        return TaskContext.current().attempt();
    }

    private static void forEver(Runnable step) {
        while (true) {
            step.run();
        }
    }

    @SuppressWarnings("restricted") // native faults are what is tested
    static void callNative(String function, long argument) throws Throwable {
        Linker linker = Linker.nativeLinker();
        linker.downcallHandle(
                        linker.defaultLookup().findOrThrow(function), FunctionDescriptor.ofVoid(ValueLayout.JAVA_LONG))
                .invokeExact(argument);
    }

    private static void leakNative() {
        Arena.global().allocate(5 << 20).fill((byte) 1);
    }

    @DistributedFunction
    static long leak(boolean onHeap) throws IOException {
        KEPT.add(new FileInputStream("/dev/null"));
        if (onHeap) {
            KEPT.add(new byte[5 << 20]);
        } else {
            leakNative();
        }
        return pid();
    }

    /// Takes memory, and keeps none of it.
    @DistributedFunction
    static long borrow(int heapMegabytes, long nativeMegabytes) throws InterruptedException {
        IntStream.range(0, heapMegabytes).forEach(_ -> KEPT.add(new byte[1 << 20]));
        KEPT.clear();
        try (Arena arena = Arena.ofConfined()) {
            arena.allocate(nativeMegabytes << 20).fill((byte) 1);
            Thread.sleep(100); // for the samples of the node
        }
        return pid();
    }

    @DistributedFunction
    static long pid() {
        return ProcessHandle.current().pid();
    }

    /// Reports its pid, that of a program whose parent has ended, and a temporary file. Then it has a fault.
    @DistributedFunction
    static void litter(String fault) throws Throwable {
        String program = new ProcessBuilder("sh", "-c", "sleep 600 >/dev/null & echo $!")
                .start()
                .inputReader()
                .readLine();
        Path file = Files.createTempFile("page", ".png");
        TaskContext.current().report(new Progress(1, 2, pid() + "," + program + "," + file));
        parse(fault);
    }

    @DistributedFunction(idempotent = true, checkpoint = Integer.class)
    static String resume(String fault) throws Throwable {
        Optional<Integer> page = TaskContext.current().restored(Integer.class);
        if (page.isEmpty()) {
            TaskContext.current().checkpoint(7);
            TaskContext.current().report(new Progress(7, 9, "saved"));
            parse(fault);
        }
        return "from page " + page.orElseThrow();
    }
}
