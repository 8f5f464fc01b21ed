package dev.hypha.blobs.internal.files;

import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileTree;
import java.util.List;
import java.util.Objects;

/// The body of a FILE frame of `docs/protocol.md`. The callee numbers the transfers of a connection.
sealed interface FileMessage {
    /// The kinds of entries, by their numbers.
    List<FileTree.Kind> KINDS = List.of(FileTree.Kind.FOLDER, FileTree.Kind.FILE, FileTree.Kind.PROGRAM);

    /// The callee asks for a file of a call's arguments.
    record Want(long transfer, long task, String key) implements FileMessage {}

    /// What the sender of a transfer says, in its order.
    sealed interface Part extends FileMessage {
        long transfer();

        /// What it takes of the sender's window.
        default int cost() {
            return 1024;
        }
    }

    /// Begins a file of a call's result.
    record Result(long transfer, long task, FileReference file) implements Part {}

    /// Begins a file or a folder of the tree.
    record Entry(long transfer, FileTree.Kind kind, long bytes, String name) implements Part {
        @Override
        public int cost() {
            return Part.super.cost() + name.length();
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Data(long transfer, byte[] bytes) implements Part {
        @Override
        public int cost() {
            return Part.super.cost() + bytes.length;
        }
    }

    /// Ends a transfer, with the CRC-32C of all its data.
    record End(long transfer, int checksum) implements Part {}

    /// The sender gives up.
    ///
    /// @param why empty if the call is no longer at this callee
    record Failed(long transfer, String why) implements Part {
        @Override
        public int cost() {
            return Part.super.cost() + why.length();
        }
    }

    /// The receiver has dealt with parts of this cost.
    record Ack(int cost) implements FileMessage {}

    /// The receiver has the whole tree.
    record Done(long transfer) implements FileMessage {}

    /// The receiver gives up.
    record Stop(long transfer, String why) implements FileMessage {
        /// So that it fits into a signal.
        private static final int CHARS_MAX = 300;

        public Stop {
            why = why.length() <= CHARS_MAX ? why : why.substring(0, CHARS_MAX);
        }
    }

    /// The callee asks where a file of a call's arguments lies.
    ///
    /// @param key empty for the folder of the caller's results
    record Locate(long transfer, long task, String key) implements FileMessage {}

    /// The caller's answer to that.
    ///
    /// @param path empty if it is in no common folder
    /// @param mark its [TreeMark]
    /// @param isNew whether it was written so recently that another machine may not see it yet
    record Location(long transfer, String path, String mark, boolean isNew) implements FileMessage {
        static Location none(long transfer) {
            return new Location(transfer, "", "", false);
        }
    }

    /// The callee has written a file of a call's result. The caller answers as for one that has travelled.
    ///
    /// @param folder its folder within that of the caller's results
    record Placed(long transfer, long task, FileReference file, String folder, String mark) implements FileMessage {}

    /// The callee asks for the address of an object of a call's arguments. It may ask again, and ends the transfer
    /// with [Done].
    record Sign(long transfer, long task, String key) implements FileMessage {}

    /// The callee asks for the address of one part of a file of a call's result. It ends the transfer with [Uploaded]
    /// or [Stop].
    ///
    /// @param part from 1
    record Upload(long transfer, long task, FileReference file, long bytes, int part) implements FileMessage {}

    /// The caller's answer to those two.
    ///
    /// @param address a secret; empty if the file must travel
    /// @param bytes of the object, or of each part of the result but its last; -1 if no result has an address
    /// @param roots the certificates to trust, in the first address of a connection
    record Address(long transfer, String address, long bytes, String etag, String roots) implements FileMessage {
        static final long NEVER = -1;

        static Address none(long transfer, long bytes) {
            return new Address(transfer, "", bytes, "", "");
        }

        @Override
        public String toString() {
            return "the address of transfer " + transfer;
        }
    }

    /// The callee has written all parts of a result. The caller answers as for one that has travelled.
    record Uploaded(long transfer, List<String> etags) implements FileMessage {}

    default void write(WireWriter out) {
        switch (this) {
            case Want(long transfer, long task, String key) -> {
                begin(1, transfer, out);
                out.writeLong(task);
                out.writeString(key);
            }
            case Result(long transfer, long task, FileReference file) -> {
                begin(2, transfer, out);
                out.writeLong(task);
                out.writeString(file.text());
            }
            case Entry(long transfer, FileTree.Kind kind, long bytes, String name) -> {
                begin(3, transfer, out);
                out.writeByte((byte) KINDS.indexOf(kind));
                out.writeLong(bytes);
                out.writeString(name);
            }
            case Data(long transfer, byte[] bytes) -> {
                begin(4, transfer, out);
                out.writeBytes(bytes);
            }
            case End(long transfer, int checksum) -> {
                begin(5, transfer, out);
                out.writeInt(checksum);
            }
            case Failed(long transfer, String why) -> {
                begin(6, transfer, out);
                out.writeString(why);
            }
            case Ack(int cost) -> {
                begin(7, 0, out);
                out.writeInt(cost);
            }
            case Done(long transfer) -> begin(8, transfer, out);
            case Stop(long transfer, String why) -> {
                begin(9, transfer, out);
                out.writeString(why);
            }
            case Locate(long transfer, long task, String key) -> {
                begin(10, transfer, out);
                out.writeLong(task);
                out.writeString(key);
            }
            case Location(long transfer, String path, String mark, boolean isNew) -> {
                begin(11, transfer, out);
                out.writeString(path);
                out.writeString(mark);
                out.writeBoolean(isNew);
            }
            case Placed(long transfer, long task, FileReference file, String folder, String mark) -> {
                begin(12, transfer, out);
                out.writeLong(task);
                out.writeString(file.text());
                out.writeString(folder);
                out.writeString(mark);
            }
            case Sign(long transfer, long task, String key) -> {
                begin(13, transfer, out);
                out.writeLong(task);
                out.writeString(key);
            }
            case Upload(long transfer, long task, FileReference file, long bytes, int part) -> {
                begin(14, transfer, out);
                out.writeLong(task);
                out.writeString(file.text());
                out.writeLong(bytes);
                out.writeInt(part);
            }
            case Address(long transfer, String address, long bytes, String etag, String roots) -> {
                begin(15, transfer, out);
                out.writeString(address);
                out.writeLong(bytes);
                out.writeString(etag);
                out.writeString(roots);
            }
            case Uploaded(long transfer, List<String> etags) -> {
                begin(16, transfer, out);
                out.writeString(String.join("\n", etags));
            }
        }
    }

    private static void begin(int kind, long transfer, WireWriter out) {
        out.writeByte((byte) kind);
        out.writeLong(transfer);
    }

    /// Reads one.
    ///
    /// @throws WireException if it is malformed
    static FileMessage read(WireReader in) {
        byte kind = in.readByte();
        long transfer = in.readLong();
        return switch (kind) {
            case 1 -> new Want(transfer, in.readLong(), in.readText());
            case 2 -> new Result(transfer, in.readLong(), FileReference.parse(in.readText()));
            case 3 -> new Entry(transfer, kindOf(in.readByte()), in.readLong(), in.readText());
            case 4 -> new Data(transfer, Objects.requireNonNullElse(in.readBytes(), new byte[0]));
            case 5 -> new End(transfer, in.readInt());
            case 6 -> new Failed(transfer, in.readText());
            case 7 -> new Ack(in.readInt());
            case 8 -> new Done(transfer);
            case 9 -> new Stop(transfer, in.readText());
            case 10 -> new Locate(transfer, in.readLong(), in.readText());
            case 11 -> new Location(transfer, in.readText(), in.readText(), in.readBoolean());
            case 12 ->
                new Placed(transfer, in.readLong(), FileReference.parse(in.readText()), in.readText(), in.readText());
            case 13 -> new Sign(transfer, in.readLong(), in.readText());
            case 14 ->
                new Upload(transfer, in.readLong(), FileReference.parse(in.readText()), in.readLong(), in.readInt());
            case 15 -> new Address(transfer, in.readText(), in.readLong(), in.readText(), in.readText());
            case 16 -> new Uploaded(transfer, in.readText().lines().toList());
            default -> throw new WireException("HYP-WIRE-001 a FILE of the kind " + kind);
        };
    }

    private static FileTree.Kind kindOf(byte number) {
        if (number < 0 || number >= KINDS.size()) {
            throw new WireException("HYP-WIRE-001 a FILE with an entry of the kind " + number);
        }
        return KINDS.get(number);
    }
}
