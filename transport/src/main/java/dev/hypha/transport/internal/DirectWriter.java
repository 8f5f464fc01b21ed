package dev.hypha.transport.internal;

import dev.hypha.spi.internal.NodeLog;
import hypha.shaded.io.netty.channel.unix.FileDescriptor;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Writes to a connection's socket from the thread that owns the right to write, without waking the event loop.
///
/// The event loop may close its file descriptor at any time, and the system may then use the same number for another
/// file. So this class has its own descriptor for the same socket, which only the owner of the right to write closes.
final class DirectWriter {
    private static final Logger LOG = NodeLog.of(DirectWriter.class);
    private static final int F_DUPFD_CLOEXEC = 1030;
    private static final @Nullable MethodHandle FCNTL = fcntl();

    private final FileDescriptor descriptor;

    private DirectWriter(FileDescriptor descriptor) {
        this.descriptor = descriptor;
    }

    /// Creates a writer for the socket of a file descriptor.
    ///
    /// @return null if the system does not support it; then only the event loop writes
    static @Nullable DirectWriter of(FileDescriptor channel) {
        if (FCNTL == null) {
            return null;
        }
        try {
            int copy = (int) FCNTL.invokeExact(channel.intValue(), F_DUPFD_CLOEXEC, 0);
            return copy < 0 ? null : new DirectWriter(new FileDescriptor(copy));
        } catch (Throwable e) {
            LOG.debug("no direct writes", e);
            return null;
        }
    }

    @SuppressWarnings("restricted")
    private static @Nullable MethodHandle fcntl() {
        if (!System.getProperty("os.name", "").equals("Linux")) {
            return null;
        }
        try {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("fcntl"),
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT),
                    Linker.Option.firstVariadicArg(2));
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("no direct writes", e);
            return null;
        }
    }

    /// Writes without blocking.
    ///
    /// @return how many bytes the socket accepted, possibly none
    int write(ByteBuffer bytes, int from, int to) throws IOException {
        return descriptor.write(bytes, from, to);
    }

    void close() {
        try {
            descriptor.close();
        } catch (IOException e) {
            LOG.debug("closing", e);
        }
    }
}
