package dev.hypha.distribution;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.PortClaims;
import dev.hypha.testkit.internal.TcpRelay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/// A host for `hypha run`: an `sshd` on loopback with its own keys and home, behind a link that can break. It reads and
/// changes nothing of the machine's own SSH setup.
final class SshServer implements AutoCloseable {
    /// The cache that hosts share.
    static final Path SHARED_CACHE = Programs.CACHES.resolve("hosts");

    private static final Path SSHD = Path.of("/usr/sbin/sshd");

    final Path home;
    final TcpRelay link;
    private final Path folder;
    private final ChildJvm sshd;

    /// Starts it, and adds it to a configuration for `ssh`.
    ///
    /// @param login commands that run at each login
    SshServer(String name, Path clientConfig, String login) throws Exception {
        Programs.need(Files.isExecutable(SSHD), "sshd");
        if (System.getProperty("user.name").equals("root")) {
            Files.createDirectories(Path.of("/run/sshd")); // it needs this empty folder, which only its service makes
        }
        folder = Files.createDirectories(clientConfig.resolveSibling("hosts").resolve(name));
        home = Files.createDirectory(folder.resolve("ann's $home"));
        for (String key : List.of("host", "user")) {
            Programs.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder.resolve(key));
        }
        Files.writeString(folder.resolve("login"), "cd\n" + login + "\neval \"$SSH_ORIGINAL_COMMAND\"\n");
        int port = PortClaims.next();
        Path config = Files.writeString(
                folder.resolve("sshd_config"), """
                ListenAddress 127.0.0.1:%2$d
                HostKey %1$s/host
                AuthorizedKeysFile %1$s/user.pub
                AuthenticationMethods publickey
                PidFile none
                StrictModes no
                PermitUserRC no
                SetEnv "HOME=%3$s" "JAVA_HOME=%4$s"
                ForceCommand exec sh %1$s/login
                """.formatted(folder, port, home, System.getProperty("java.home")));
        sshd = ChildJvm.start(Programs.builder(List.of(SSHD, "-D", "-e", "-f", config)));
        sshd.await("Server listening");
        link = new TcpRelay(port);
        Files.writeString(
                folder.resolve("known_hosts"),
                "[127.0.0.1]:" + link.port() + " " + Files.readString(folder.resolve("host.pub")));
        Files.writeString(
                clientConfig,
                """
                Host %2$s
                HostName 127.0.0.1
                Port %3$d
                IdentityFile %1$s/user
                IdentityAgent none
                UserKnownHostsFile %1$s/known_hosts
                GlobalKnownHostsFile /dev/null
                """.formatted(folder, name, link.port()),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /// Commands for a login that sees a small, empty disk at a folder.
    static String withEmptyDiskAt(String folder) throws InterruptedException {
        Programs.need(Programs.attempt("unshare", "-m", "true").exit() == 0, "the right to mount");
        return "exec unshare -m sh -c 'mount -t tmpfs -o size=1m none " + folder
                + " && eval \"$SSH_ORIGINAL_COMMAND\"'";
    }

    /// Links its cache to that of the other hosts that call this, also in other JVMs.
    void shareCache() throws IOException {
        Files.createSymbolicLink(home.resolve(".cache"), Files.createDirectories(SHARED_CACHE));
    }

    void forgetHostKey() throws IOException {
        Files.delete(folder.resolve("known_hosts"));
    }

    void forgetUserKey() throws IOException {
        Files.delete(folder.resolve("user.pub"));
    }

    /// The processes of its logins, also those that have lost their parents.
    List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses().filter(this::runsInHome).toList();
    }

    private boolean runsInHome(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(home);
        } catch (IOException e) {
            return false; // it has ended, or is another user's
        }
    }

    /// Kills its processes, and takes no connections until [#boot].
    void crash() throws IOException {
        processes().forEach(ProcessHandle::destroyForcibly);
        link.cut(true);
    }

    void boot() throws IOException {
        link.cut(false);
    }

    /// Waits until no process is left, and the only files are jars and classes. A shared cache may have the drafts of
    /// another test for a while.
    void assertClean() {
        Await.value(this::processes, List::isEmpty);
        Await.value(this::strayFiles, List::isEmpty);
    }

    /// With the complaints of `find` about files that have vanished.
    private List<String> strayFiles() throws InterruptedException {
        return Programs.attempt("find", "-L", home, "-type", "f")
                .output()
                .lines()
                .filter(file -> !file.matches(".*(\\.jar|-classes(\\.list\\..*)?)"))
                .toList();
    }

    @Override
    public void close() throws IOException {
        crash();
        link.close();
        sshd.close();
    }
}
