package dev.hypha.cli.internal.run.ssh;

import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.report.LaunchException;
import java.util.Optional;

/// Finds the cause and the remedy in what a failed `ssh` has printed.
///
/// @param jumpHost the host's `ProxyJump`. Its `ssh` prints to the same stream, and seldom says which host it means
record SshFailures(SshTarget target, Optional<String> jumpHost) implements RemoteShell.Failures {
    private static final int SSH_HAS_FAILED = 255;

    /// `ssh` ends with this line whenever its proxy has ended, and the cause comes up to three lines earlier.
    @Override
    public boolean isWorthQuoting(String line) {
        return !line.contains("Connection closed by UNKNOWN port 65535");
    }

    @Override
    public LaunchException explain(int exitCode, String said) {
        String login = "'ssh " + String.join(" ", target.arguments()) + "'";
        if (exitCode != SSH_HAS_FAILED) {
            return LaunchException.ofWorker("the host cannot be prepared: " + said);
        } else if (said.contains("Host key verification failed")) {
            String other = jumpHost.map(jump -> ", or that of its jump host " + jump + ",")
                    .orElse("");
            return LaunchException.ofLogin(
                    "its host key" + other + " is unknown or has changed; run " + login + " once, and check the key");
        } else if (said.contains("Permission denied") || said.contains("authentication failures")) {
            return LaunchException.ofLogin("the login is refused (" + said + "); " + login
                    + " must work without a question, so use ssh-copy-id or ssh-add");
        }
        return LaunchException.ofSilentHost(
                jumpHost.map(jump -> throughJumpHost(jump, said)).orElse("SSH has failed (" + said + ");") + " try "
                        + login);
    }

    private static String throughJumpHost(String jump, String said) {
        if (said.contains("administratively prohibited")) {
            return "its jump host " + jump + " refuses to forward the connection (" + said
                    + "); ask for AllowTcpForwarding and PermitOpen there, and then";
        } else if (said.contains("open failed: connect failed")) {
            return "its jump host " + jump + " cannot reach it (" + said + ");";
        }
        return "SSH through the jump host " + jump + " has failed (" + said + ");";
    }
}
