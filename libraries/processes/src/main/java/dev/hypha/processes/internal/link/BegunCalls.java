package dev.hypha.processes.internal.link;

import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The number of calls that a child has taken, in a mapped file. It costs no message, and tells the node after a death
/// whether the last call may have run.
public final class BegunCalls {
    private static final String FILE = "begun";

    private final ByteBuffer count;

    /// Creates the file, in the child.
    public BegunCalls(Path folder) throws IOException {
        Path file = Files.write(folder.resolve(FILE), new byte[Integer.BYTES]); // a full disk fails here, not later
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            count = channel.map(FileChannel.MapMode.READ_WRITE, 0, Integer.BYTES);
        }
    }

    /// Counts a call, and returns its number.
    public int add() {
        count.putInt(0, count.getInt(0) + 1);
        VarHandle.fullFence();
        return count.getInt(0);
    }

    /// Whether a dead child has certainly taken fewer than so many calls.
    public static boolean areFewerThan(int sent, Path folder) {
        try (DataInputStream in =
                new DataInputStream(new FileInputStream(folder.resolve(FILE).toFile()))) {
            return in.readInt() < sent;
        } catch (IOException e) {
            return false;
        }
    }
}
