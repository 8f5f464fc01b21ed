package dev.hypha.spi.internal;

import java.util.List;

/// The [Library] of a consensus engine. Its section is `coordination.ALGORITHM`, and is checked if
/// `coordination.algorithm` selects the engine. An engine without this declaration has no keys, and needs both a
/// folder and members.
public interface EngineLibrary extends Library {
    /// The value of `coordination.algorithm` that selects the engine.
    ///
    /// @return in lower case
    String algorithm();

    /// Whether `coordination.folder` must be set. A node without a folder is a new member after each start.
    ///
    /// @return false if the engine keeps no files on the node
    boolean needsFolder();

    /// Whether `coordination.members` or `coordination.expect` must be set. Without both, a worker joins the members
    /// that it finds, and otherwise begins alone, as with `expect: 1`.
    ///
    /// @return false if the engine stays consistent when two workers begin alone
    boolean needsMembers();

    /// The keys for the login and the certificates of an engine whose log is in a shared store.
    ///
    /// @return keys of this section
    default List<DeclaredKey> storeKeys() {
        String prefix = section() + ".";
        return List.of(
                new DeclaredKey(
                        prefix + "namespace",
                        DeclaredKey.Kind.TEXT,
                        "hypha",
                        "What the names of all keys begin with. Each cluster needs its own."),
                new DeclaredKey(prefix + "username", DeclaredKey.Kind.TEXT, "", "The user that logs in."),
                new DeclaredKey(
                        prefix + "password-file",
                        DeclaredKey.Kind.PATH,
                        "",
                        "A file whose first line is the password."),
                new DeclaredKey(
                        prefix + "trust-file",
                        DeclaredKey.Kind.PATH,
                        "",
                        "The roots of the server's certificate, in PEM. By default those of the JDK."),
                new DeclaredKey(
                        prefix + "certificate-file",
                        DeclaredKey.Kind.PATH,
                        "",
                        "The certificate that the node shows to the server, in PEM."),
                new DeclaredKey(prefix + "key-file", DeclaredKey.Kind.PATH, "", "Its private key, in PEM."),
                new DeclaredKey(
                        prefix + "insecure",
                        DeclaredKey.Kind.FLAG,
                        "false",
                        "Allows a connection without TLS to another machine."),
                new DeclaredKey(
                        prefix + "timeout",
                        DeclaredKey.Kind.DURATION,
                        "2s",
                        "How long the server may take for an answer."));
    }

    @Override
    default String section() {
        return "coordination." + algorithm();
    }
}
