package dev.hypha.processes;

import dev.hypha.Progress;
import dev.hypha.Shared;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/// Functions that use what any function may.
@OwnProcess(memory = "160MB", javaOptions = Nodes.QUICK)
final class Ordinary {
    record Page(int number, List<String> lines) {}

    static final class BadPage extends Exception {
        private static final long serialVersionUID = 1;

        @SuppressWarnings("serial") // Hypha's codec sends it
        final Page page;

        BadPage(Page page) {
            super("torn");
            this.page = page;
        }
    }

    @DistributedFunction
    CompletionStage<Map<String, Page>> index(Page page) throws BadPage {
        if (page.number < 0) {
            throw new BadPage(page);
        }
        return CompletableFuture.supplyAsync(() -> Map.of("first", page));
    }

    /// The interrupt must break neither its answer nor the next call.
    @DistributedFunction
    byte[] echo(byte[] bytes) throws InterruptedException {
        Thread.sleep(1);
        Thread.currentThread().interrupt();
        return bytes;
    }

    @DistributedFunction
    String describe() {
        TaskContext task = TaskContext.current();
        LoggerFactory.getLogger("shop").warn("page {} is empty", 3);
        System.err.println("printed");
        return List.of(
                        task.id(),
                        task.name().orElseThrow(),
                        task.caller(),
                        task.node(),
                        task.remaining().orElseThrow().toHours())
                .toString();
    }

    @DistributedFunction
    long pid() {
        return Parser.pid();
    }

    @DistributedFunction
    void spawn() throws InterruptedException {
        TaskContext.current().runtime().spawn(ParserCalls.pid()).join();
    }

    @DistributedFunction
    String awaitCancel() {
        TaskContext task = TaskContext.current();
        AtomicBoolean told = new AtomicBoolean();
        task.cancellation().onRequest(() -> told.set(true));
        task.report(new Progress(0, 1, "waiting"));
        try {
            Thread.sleep(Duration.ofDays(1));
            return "awake";
        } catch (InterruptedException e) {
            return told + " " + task.cancellation().reason().orElseThrow();
        }
    }

    @DistributedFunction
    long startProgram() throws IOException {
        return TaskContext.current().start(new ProcessBuilder("sleep", "600")).pid();
    }

    @DistributedFunction
    int printAndRead(int megabytes) throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            long text = arena.allocateFrom("warning\n".repeat(1 << 17)).address();
            for (int each = 0; each < megabytes; each++) {
                Parser.callNative("puts", text);
            }
        }
        return System.in.read();
    }

    @DistributedFunction
    Page read(Shared<Page> page) {
        return page.get();
    }

    /// Reads each page of a file, and stays until another file exists.
    @DistributedFunction
    long sum(Shared<MemorySegment> file, String release) {
        long sum = 0;
        for (long at = 0; at < file.get().byteSize(); at += 4096) {
            sum += file.get().get(ValueLayout.JAVA_BYTE, at);
        }
        TaskContext.current().report(new Progress(1, 1, "read"));
        Await.until(() -> Files.exists(Path.of(release)));
        return sum;
    }
}
