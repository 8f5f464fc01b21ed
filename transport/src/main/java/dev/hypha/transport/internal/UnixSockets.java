package dev.hypha.transport.internal;

import dev.hypha.security.PeerEvidence;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.NodeLog;
import hypha.shaded.io.netty.channel.Channel;
import hypha.shaded.io.netty.channel.epoll.EpollDomainSocketChannel;
import hypha.shaded.io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import jdk.net.ExtendedSocketOptions;
import jdk.net.UnixDomainPrincipal;
import org.slf4j.Logger;

/// Creates the files of Unix sockets, and identifies the processes at their other end.
final class UnixSockets {
    private static final Logger LOG = NodeLog.of(UnixSockets.class);
    private static final OptionalInt OWN_UID = ownUid();
    private static final Optional<UserPrincipal> OWN_USER = ownUser();
    private static final int HIDDEN_NAMES = Character.MAX_RADIX * Character.MAX_RADIX;

    private UnixSockets() {}

    /// A socket file that is being created. It is bound in a directory that only its owner can enter, and then
    /// moved to its final path, so that other users can never connect to it.
    ///
    /// @param path its final path
    /// @param directory the hidden directory
    record Place(Path path, Path directory) {
        Path hidden() {
            return directory.resolve("s");
        }

        void publish() throws IOException {
            Files.setPosixFilePermissions(hidden(), PosixFilePermissions.fromString("rw-------"));
            AtomicFiles.rename(hidden(), path);
        }

        void clean() throws IOException {
            Files.deleteIfExists(hidden());
            Files.deleteIfExists(directory);
        }

        void remove() {
            try {
                Files.deleteIfExists(path);
            } catch (IOException e) {
                LOG.debug("a socket file could not be deleted: {}", path, e);
            }
        }
    }

    /// Deletes an existing socket file if no process listens there any more.
    ///
    /// @throws IOException if a process listens there, or it is another kind of file
    static Place prepare(Path path) throws IOException {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            throw new IOException("this system cannot keep other users from a Unix socket; use tcp://127.0.0.1:PORT");
        }
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            if (!Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .isOther()) {
                throw new IOException("there is a file that is no socket");
            }
            if (isAlive(path)) {
                throw new IOException("another process listens there");
            }
        }
        Path parent = path.getParent();
        if (parent == null) {
            throw new IOException("a socket cannot be the root directory");
        }
        checkDirectory(parent);
        return new Place(path, hiddenDirectory(parent));
    }

    /// Creates a directory with a name of two characters. With a longer name, the temporary path of the socket
    /// could exceed the system's limit although its final path does not.
    private static Path hiddenDirectory(Path parent) throws IOException {
        var owners = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        int first = ThreadLocalRandom.current().nextInt(HIDDEN_NAMES);
        for (int i = 0; i < HIDDEN_NAMES; i++) {
            int number = (first + i) % HIDDEN_NAMES;
            String name =
                    Integer.toString(HIDDEN_NAMES + number, Character.MAX_RADIX).substring(1);
            try {
                return Files.createDirectory(parent.resolve(name), owners);
            } catch (FileAlreadyExistsException e) {
                LOG.debug("taken", e);
            }
        }
        throw new IOException("the directory " + parent + " has no free name of two characters, which a socket needs"
                + " while it is made; use a directory of its own");
    }

    /// Checks who may write to the directory, because such users could replace this socket with their own.
    private static void checkDirectory(Path directory) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(directory, PosixFileAttributes.class);
        Set<PosixFilePermission> permissions = attributes.permissions();
        boolean open = permissions.contains(PosixFilePermission.GROUP_WRITE)
                || permissions.contains(PosixFilePermission.OTHERS_WRITE);
        Object owner = Files.getAttribute(directory, "unix:uid");
        boolean foreign = OWN_UID.isPresent() && !owner.equals(OWN_UID.getAsInt());
        if (open || foreign) {
            throw new IOException("HYP-SEC-018 the directory " + directory + " belongs to "
                    + attributes.owner().getName()
                    + " with mode " + PosixFilePermissions.toString(permissions)
                    + ", so others could put another socket there; use one that is this user's own: chmod go-w");
        }
    }

    private static boolean isAlive(Path path) throws IOException {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return probe.connect(UnixDomainSocketAddress.of(path));
        } catch (java.net.ConnectException e) {
            LOG.debug("a stale socket file: {}", path, e);
            return false;
        }
    }

    /// Identifies the user at the other end of a Unix socket.
    static PeerEvidence evidence(Channel channel, List<X509Certificate> certificates) {
        try {
            if (channel instanceof EpollDomainSocketChannel epoll) {
                int uid = epoll.peerCredentials().uid();
                return new PeerEvidence.User(
                        Integer.toUnsignedString(uid), OWN_UID.isEmpty() || OWN_UID.getAsInt() == uid, certificates);
            }
            UnixDomainPrincipal peer =
                    channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.SO_PEERCRED));
            if (peer != null) {
                // principals are equal if their numbers are equal; in a container, possibly neither
                // user has a name
                boolean same = OWN_USER.isEmpty() || OWN_USER.get().equals(peer.user());
                return new PeerEvidence.User(peer.user().getName(), same, certificates);
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("the system does not report the user at the other end of a Unix socket", e);
        }
        return new PeerEvidence.User("", true, certificates);
    }

    /// Returns the user of this process. It is looked up by number, because the user may have no name.
    private static Optional<UserPrincipal> ownUser() {
        if (OWN_UID.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(FileSystems.getDefault()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName(Integer.toUnsignedString(OWN_UID.getAsInt())));
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("the system does not report the user of this process", e);
            return Optional.empty();
        }
    }

    @SuppressWarnings("restricted")
    private static OptionalInt ownUid() {
        try {
            Linker linker = Linker.nativeLinker();
            var geteuid = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("geteuid"), FunctionDescriptor.of(ValueLayout.JAVA_INT));
            return OptionalInt.of((int) geteuid.invokeExact());
        } catch (Throwable e) {
            LOG.debug("the system does not report the user of this process", e);
            return OptionalInt.empty();
        }
    }
}
