package dev.hypha.coordination.internal.log;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// What a shared store keeps. Each record begins with the version of this format, and ends with a CRC32C.
public final class LogFormat {
    private static final int VERSION = 1;

    /// The facts that are fixed at the first start.
    ///
    /// @param cluster its name; earlier releases neither write nor read it
    public record Founding(long id, int groups, Optional<String> cluster) {
        public byte[] bytes() {
            return write(out -> {
                out.writeLong(id);
                out.writeInt(groups);
                if (cluster.isPresent()) {
                    out.writeUTF(cluster.get());
                }
            });
        }

        public static Founding of(byte[] bytes) throws IOException {
            DataInputStream in = open(bytes, "the first record");
            return new Founding(
                    in.readLong(), in.readInt(), in.available() > 0 ? Optional.of(in.readUTF()) : Optional.empty());
        }
    }

    /// The note of a leader that says what time its group had when the note was written.
    public record Time(long term, long millis) {
        public byte[] bytes() {
            return write(out -> {
                out.writeLong(term);
                out.writeLong(millis);
            });
        }

        public static Time of(byte[] bytes) throws IOException {
            DataInput in = open(bytes, "the note of the time");
            return new Time(in.readLong(), in.readLong());
        }
    }

    /// The note of a member that asks a leader, which it cannot reach, for its groups.
    ///
    /// @param side how many members it reaches, with itself
    /// @param reachesFirst whether the leader of group 0 is among them
    public record Challenge(String member, String leader, int side, boolean reachesFirst) {
        public byte[] bytes() {
            return write(out -> {
                out.writeUTF(member);
                out.writeUTF(leader);
                out.writeInt(side);
                out.writeBoolean(reachesFirst);
            });
        }

        public static Challenge of(byte[] bytes) throws IOException {
            DataInput in = open(bytes, "the note of a challenge");
            return new Challenge(in.readUTF(), in.readUTF(), in.readInt(), in.readBoolean());
        }
    }

    /// An entry of a log.
    ///
    /// @param id a random number, which shows whether a store still has the entry that a node has applied
    /// @param successor the member that should lead next, or empty
    record Batch(long id, String successor, List<byte[]> commands) {
        byte[] bytes() {
            return write(out -> {
                out.writeLong(id);
                out.writeUTF(successor);
                out.writeInt(commands.size());
                for (byte[] command : commands) {
                    out.writeInt(command.length);
                    out.write(command);
                }
            });
        }

        static Batch of(byte[] bytes, long index) throws IOException {
            DataInputStream in = open(bytes, "entry " + index);
            long id = in.readLong();
            String successor = in.readUTF();
            List<byte[]> commands = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                commands.add(in.readNBytes(in.readInt()));
            }
            return new Batch(id, successor, commands);
        }
    }

    /// Describes the state after an entry.
    ///
    /// @param id that of the entry
    /// @param checksum that of all parts
    record Manifest(long index, long id, int parts, int checksum) {
        String snapshot() {
            return index + "-" + HexFormat.of().toHexDigits(id);
        }

        byte[] bytes() {
            return write(out -> {
                out.writeLong(index);
                out.writeLong(id);
                out.writeInt(parts);
                out.writeInt(checksum);
            });
        }

        static Manifest of(byte[] bytes) throws IOException {
            DataInput in = open(bytes, "the manifest");
            return new Manifest(in.readLong(), in.readLong(), in.readInt(), in.readInt());
        }
    }

    private interface Fields {
        void write(DataOutput out) throws IOException;
    }

    private LogFormat() {}

    static int checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }

    private static byte[] write(Fields fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            fields.write(out);
            out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static DataInputStream open(byte[] bytes, String what) throws IOException {
        int length = bytes.length - Integer.BYTES;
        if (length < 1 || ByteBuffer.wrap(bytes).getInt(length) != checksum(bytes, length)) {
            throw new IOException(what + " in the store is damaged, or another program uses the namespace");
        } else if (bytes[0] != VERSION) {
            throw new IOException(what + " in the store has the format " + bytes[0] + "; upgrade this node");
        }
        return new DataInputStream(new ByteArrayInputStream(bytes, 1, length - 1));
    }
}
