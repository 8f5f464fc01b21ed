package dev.hypha.bench.network;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/// A network device of Linux whose other end is this process. It lasts as long as the process. One thread may read, and
/// any may write.
final class TunDevice {
    private static final int O_RDWR = 2;
    private static final long TUNSETIFF = 0x400454ca;
    private static final short IFF_TUN_WITHOUT_PACKET_INFO = 0x1001;
    private static final int IFREQ_BYTES = 40;
    private static final int IFREQ_FLAGS_OFFSET = 16;
    private static final int PACKET_BYTES_MAX = 1500;

    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle READ = function("read", TRANSFER);
    private static final MethodHandle WRITE = function("write", TRANSFER);
    private static final MethodHandle OPEN = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle IOCTL = function(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));

    private final int descriptor;
    private final MemorySegment received = Arena.global().allocate(PACKET_BYTES_MAX);
    private final MemorySegment sent = Arena.global().allocate(PACKET_BYTES_MAX);

    private interface SystemCall {
        long make() throws Throwable;
    }

    private TunDevice(int descriptor) {
        this.descriptor = descriptor;
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor type, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }

    private static int checked(String what, SystemCall call) throws IOException {
        long result;
        try {
            result = call.make();
        } catch (Throwable e) {
            throw new IOException("cannot " + what, e);
        }
        if (result < 0) {
            throw new IOException("cannot " + what + "; --relay needs no such device");
        }
        return (int) result;
    }

    static TunDevice create(String name) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment path = arena.allocateFrom("/dev/net/tun");
            int descriptor = checked("open /dev/net/tun", () -> (int) OPEN.invokeExact(path, O_RDWR));
            MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
            request.setString(0, name);
            request.set(JAVA_SHORT, IFREQ_FLAGS_OFFSET, IFF_TUN_WITHOUT_PACKET_INFO);
            var _ = checked("create the device " + name, () -> (int) IOCTL.invokeExact(descriptor, TUNSETIFF, request));
            return new TunDevice(descriptor);
        }
    }

    /// Waits for the next packet that the device's machine sends.
    byte[] read() throws IOException {
        int count = checked(
                "read from a TUN device", () -> (long) READ.invokeExact(descriptor, received, received.byteSize()));
        return received.asSlice(0, count).toArray(JAVA_BYTE);
    }

    /// Lets the device's machine receive a packet.
    synchronized void write(byte[] packet) throws IOException {
        MemorySegment.copy(packet, 0, sent, JAVA_BYTE, 0, packet.length);
        long count = packet.length;
        var _ = checked("write to a TUN device", () -> (long) WRITE.invokeExact(descriptor, sent, count));
    }
}
