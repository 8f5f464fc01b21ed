package dev.hypha.coordination.internal.server;

import dev.hypha.NodeId;
import dev.hypha.coordination.internal.net.BootstrapConfig;
import dev.hypha.coordination.internal.state.RecordCodec;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.StoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/// The file `member` in a node's folder: its id, the bootstrap config, and the groups that it must have.
///
/// It lies outside the engine's files, so that their loss is noticed. If it is lost itself, the node gets a new id
/// and a new folder for the engine. So does a node without a folder at each start.
public final class MemberFolder implements AutoCloseable {
    private static final RecordCodec<Content> CODEC = new RecordCodec<>(Content.class);

    private final Optional<Locked> locked;
    private volatile Content content;

    /// The content of the file, which is followed by its CRC-32C.
    public record Content(String member, Optional<BootstrapConfig> bootstrap, Map<Integer, ReplicaOrigin> groups) {}

    private record Locked(Path folder, FileChannel lock) {}

    /// Why a member has a replica.
    public enum ReplicaOrigin {
        /// The bootstrap config says so, and the replica may not have been created yet.
        TO_FOUND,
        /// The bootstrap config says so.
        FOUNDED,
        /// A leader has asked for it.
        JOINED
    }

    private MemberFolder(Optional<Locked> locked, Content content) {
        this.locked = locked;
        this.content = content;
    }

    /// Keeps the content only in memory, for an engine that needs no folder.
    static MemberFolder inMemory(NodeId node) {
        return new MemberFolder(Optional.empty(), newMember(node));
    }

    private static Content newMember(NodeId node) {
        return new Content(
                node + "~" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()), Optional.empty(), Map.of());
    }

    static MemberFolder open(Path folder, NodeId node) {
        try {
            StoreFiles.createFolder(folder);
            FileChannel lock =
                    FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (lock.tryLock() == null) {
                    throw new OverlappingFileLockException();
                }
                return new MemberFolder(Optional.of(new Locked(folder, lock)), read(folder, node));
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (OverlappingFileLockException e) {
            throw refusal(folder, "is used by another node; give each node its own");
        } catch (IOException e) {
            throw refusal(folder, "cannot be used: " + FileTrouble.of(e));
        }
    }

    /// Opens the folder of a stopped member, and changes nothing in it.
    static MemberFolder openForReading(Path folder) {
        if (!Files.isRegularFile(folder.resolve("member"))) {
            throw refusal(folder, "has no file 'member'; name the folder that a member had as coordination.folder");
        }
        try {
            // A copy may lack the empty file. No node uses such a folder.
            FileChannel lock =
                    FileChannel.open(folder.resolve(Files.exists(folder.resolve("lock")) ? "lock" : "member"));
            try {
                if (lock.tryLock(0, Long.MAX_VALUE, true) == null) {
                    throw new OverlappingFileLockException();
                }
                return new MemberFolder(Optional.of(new Locked(folder, lock)), stored(folder));
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (OverlappingFileLockException e) {
            throw refusal(folder, "is used by a node; stop it first");
        } catch (IOException e) {
            throw refusal(folder, "cannot be read: " + FileTrouble.of(e));
        }
    }

    private static Content read(Path folder, NodeId node) throws IOException {
        if (Files.notExists(folder.resolve("member"))) {
            Content fresh = newMember(node);
            write(folder, fresh);
            return fresh;
        }
        Content stored = stored(folder);
        NodeId owner = EngineContext.nodeOf(stored.member());
        if (!owner.equals(node)) {
            throw refusal(
                    folder,
                    "belongs to node " + owner + ", but this node is " + node + "; set 'node: " + owner
                            + "', or use another folder");
        }
        return stored;
    }

    private static Content stored(Path folder) throws IOException {
        byte[] bytes = Files.readAllBytes(folder.resolve("member"));
        byte[] body = Arrays.copyOf(bytes, Math.max(0, bytes.length - Integer.BYTES));
        if (body.length == 0 || !Arrays.equals(bytes, withChecksum(body))) {
            throw refusal(
                    folder,
                    "has a damaged file 'member'; if a majority of the members is intact, move the folder away, and the node joins as a new member");
        }
        try {
            return CODEC.decode(body);
        } catch (WireException e) {
            throw refusal(folder, "was written by a newer release, which this node must run: " + e.getMessage());
        }
    }

    private static void write(Path folder, Content content) throws IOException {
        Path draft = Files.write(folder.resolve(".member.hypha-draft"), withChecksum(CODEC.encode(content)));
        AtomicFiles.publish(draft, folder.resolve("member"));
    }

    private static byte[] withChecksum(byte[] body) {
        CRC32C checksum = new CRC32C();
        checksum.update(body);
        return ByteBuffer.allocate(body.length + Integer.BYTES)
                .put(body)
                .putInt((int) checksum.getValue())
                .array();
    }

    private static IllegalStateException refusal(Path folder, String why) {
        return new IllegalStateException("HYP-COORD-007 coordination.folder " + folder + " " + why);
    }

    Content content() {
        return content;
    }

    Optional<Path> engineFolder() {
        return locked.map(it -> it.folder().resolve(content.member()));
    }

    synchronized void update(BootstrapConfig bootstrap, Consumer<Map<Integer, ReplicaOrigin>> change) {
        Map<Integer, ReplicaOrigin> groups = new TreeMap<>(content.groups());
        change.accept(groups);
        Content next = new Content(content.member(), Optional.of(bootstrap), groups);
        if (locked.isPresent() && !next.equals(content)) {
            Path folder = locked.get().folder();
            try {
                write(folder, next);
            } catch (IOException e) {
                throw refusal(folder, "cannot be written: " + FileTrouble.of(e));
            }
        }
        content = next;
    }

    @Override
    public void close() {
        try {
            if (locked.isPresent()) {
                locked.get().lock().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
