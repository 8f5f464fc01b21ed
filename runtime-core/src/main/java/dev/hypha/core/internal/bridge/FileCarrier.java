package dev.hypha.core.internal.bridge;

import dev.hypha.DataFile;
import dev.hypha.NodeId;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.FilePlace;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.StoredObject;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Carries the [DataFile]s of calls over the connections of those calls, and stores them. The node decides when. The
/// artifact `blobs` provides it as a service. Thread safe, and no method blocks unless it says so.
public interface FileCarrier {
    String SERVICE = "files";

    /// The prefix of the folder in which a node stores them.
    String FOLDERS = "hypha-files-";

    /// Begins the caller's end of a connection.
    ///
    /// @param calls finds a call by its number, if its present attempt is at the other end
    End callerEnd(Wire wire, LongFunction<Optional<Spawned>> calls);

    CalleeEnd calleeEnd(Wire wire);

    /// The path by which other nodes find a file that lies in a common folder. Blocks.
    Optional<Path> commonNameOf(Path file);

    /// Deletes the unsaved results in a bucket, for a JVM that ends without closing its node. Blocks.
    void deleteObjects();

    /// A connection, or the way from a node to itself.
    interface Wire {
        NodeId peer();

        /// Whether the other end can read the messages about common folders.
        boolean peerKnowsCommonFolders();

        /// The same for those about signed addresses.
        boolean peerKnowsAddresses();

        /// Sends a message of at most 1 KB, which may overtake the others.
        void signal(Consumer<WireWriter> message);

        /// Sends a message after those before it.
        ///
        /// @param whenGone runs when it is written or dropped, perhaps on an event loop
        void send(Consumer<WireWriter> message, Runnable whenGone);
    }

    /// One end of a connection. An event loop calls it.
    interface End {
        /// Takes a message, which is valid only during this method.
        void received(WireReader message);

        void closed();
    }

    /// A call that this node has spawned.
    interface Spawned {
        /// A file of its arguments, as it was at `spawn`.
        Optional<FileSnapshot> argument(String key);

        /// An object of its arguments.
        Optional<StoredObject> object(String key);

        /// Records that a file of its arguments begins to travel.
        ///
        /// @return records the end of that
        Runnable travels();

        /// Takes over a file of its result.
        void received(FileReference file, Received result);
    }

    /// A file of a result in its temporary place.
    ///
    /// @param deleting frees that place; it may block
    record Received(FilePlace place, Runnable deleting) {
        /// For a folder that contains only that file.
        public static Received in(Path folder, FileReference file) {
            return new Received(
                    new FilePlace.OnDisk(folder.resolve(file.name())), () -> TemporaryFolder.delete(folder));
        }
    }

    /// The end of a connection at which its calls run.
    interface CalleeEnd extends End {
        /// Fetches the files of a call's arguments as soon as the disk has room.
        ///
        /// @param isNested whether running calls may wait for it, so that it must not wait for their room
        Inputs fetch(long task, Set<FileReference> files, boolean isNested);

        /// Sends the files of a result, and blocks until the caller has them all.
        ///
        /// @throws java.util.concurrent.CancellationException if `stop` completes before that
        void deliver(long task, Map<FileReference, FileSnapshot> files, CompletableFuture<?> stop) throws Trouble;

        /// Whether so many results wait for this connection that further calls would only fill the disk.
        boolean isCongested();
    }

    /// The files of one call's arguments on its callee.
    interface Inputs {
        /// Completes when they have room, with the bytes that must travel for this call alone.
        CompletableFuture<Long> admission();

        /// Completes when all are here, or fails with a [Trouble].
        CompletableFuture<?> arrival();

        /// Gives the call its own copies, after their arrival. Blocks.
        Map<FileReference, DataFile> open() throws IOException, InterruptedException;

        /// The name of a file that a function has changed since [#open], although calls share it. Blocks.
        Optional<String> changedFile();

        /// Whether the call still has all that [#open] has given it, with the same sizes. Blocks.
        boolean areAsOpened();

        /// Deletes the call's copies, which blocks if it has any, and frees their room.
        void close();
    }

    /// Why a file has not arrived.
    final class Trouble extends IOException {
        private static final long serialVersionUID = 1;

        private final boolean isOfSource;

        /// Creates it without a stack.
        ///
        /// @param isOfSource whether the file is to blame, and not the disk or the connection of its receiver
        public Trouble(boolean isOfSource, String message) {
            super(message);
            this.isOfSource = isOfSource;
        }

        public boolean isOfSource() {
            return isOfSource;
        }

        public String reason() {
            return String.valueOf(getMessage());
        }
    }
}
