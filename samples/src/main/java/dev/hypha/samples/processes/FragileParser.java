package dev.hypha.samples.processes;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/// Stands for a native library that was not made for bad files. Without the annotation, two of its faults would end
/// the worker, and the third would keep a processor for ever.
@OwnProcess(memory = "200MB")
public final class FragileParser {
    /// The input that makes it follow a wild pointer.
    public static final String CRASH = "%crash";

    static final String LOOP = "%loop";
    static final String LEAK = "%leak";

    private FragileParser() {}

    @DistributedFunction(idempotent = true, timeLimit = "30s")
    static int words(String document) throws Throwable {
        switch (document) {
            case CRASH -> crash();
            case LOOP -> loop();
            case LEAK -> leak();
            default -> {}
        }
        return document.split(" ", -1).length;
    }

    @SuppressWarnings("restricted") // the crash is the point
    private static void crash() throws Throwable {
        Linker linker = Linker.nativeLinker();
        linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("strlen"), FunctionDescriptor.ofVoid(ValueLayout.ADDRESS))
                .invokeExact(MemorySegment.NULL);
    }

    private static void loop() {
        while (true) {
            Thread.onSpinWait();
        }
    }

    private static void leak() {
        while (true) {
            Arena.global().allocate(1 << 20).fill((byte) 1); // outside the heap, where -Xmx does not count
        }
    }
}
