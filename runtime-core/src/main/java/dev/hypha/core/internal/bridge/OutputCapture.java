package dev.hypha.core.internal.bridge;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Leads what some threads print into an [OutputBuffer], and leaves the output of all others alone. `System.out` and
/// `System.err` are replaced at the first capture, so a node without one pays nothing. Thread safe.
public final class OutputCapture implements AutoCloseable {
    private static final List<OutputCapture> OPEN = new CopyOnWriteArrayList<>();

    private final BooleanSupplier ownsThisThread;
    private final PrintStream out;
    private final PrintStream err;

    private OutputCapture(BooleanSupplier ownsThisThread, OutputBuffer buffer) {
        this.ownsThisThread = ownsThisThread;
        out = new PrintStream(buffer.newStream(System.out.charset()), false, System.out.charset());
        err = new PrintStream(buffer.newStream(System.err.charset()), false, System.err.charset());
    }

    /// Begins to capture.
    ///
    /// @param ownsThisThread asked on each thread that prints
    public static synchronized OutputCapture start(BooleanSupplier ownsThisThread, OutputBuffer buffer) {
        if (!(System.out instanceof Switch)) {
            System.setOut(new Switch(System.out, capture -> capture.out));
        }
        if (!(System.err instanceof Switch)) {
            System.setErr(new Switch(System.err, capture -> capture.err));
        }
        OutputCapture capture = new OutputCapture(ownsThisThread, buffer);
        OPEN.add(capture);
        return capture;
    }

    /// Where this thread's standard error goes, if it is captured.
    public static Optional<PrintStream> errorsOfThisThread() {
        return ofThisThread().map(capture -> capture.err);
    }

    private static Optional<OutputCapture> ofThisThread() {
        for (OutputCapture each : OPEN) {
            if (each.ownsThisThread.getAsBoolean()) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        OPEN.remove(this);
        out.close();
        err.close();
    }

    /// All methods of a `PrintStream` end in these two, on the thread that prints.
    private static final class Switch extends PrintStream {
        private final PrintStream original;
        private final Function<OutputCapture, PrintStream> captured;

        Switch(PrintStream original, Function<OutputCapture, PrintStream> captured) {
            super(original, true, original.charset());
            this.original = original;
            this.captured = captured;
        }

        @Override
        public void write(int value) {
            ofThisThread().map(captured).orElse(original).write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) {
            ofThisThread().map(captured).orElse(original).write(bytes, offset, count);
        }
    }
}
