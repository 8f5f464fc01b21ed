package dev.hypha.cli.internal.run.detached;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Keeps a process beyond the login that starts it. With `KillUserProcesses`, systemd ends all processes of a login,
/// also those with a session of their own.
///
/// @param groups the content of `/proc/self/cgroup`
/// @param tools runs a command, and returns its output if it has succeeded
record Logout(String groups, String user, Tools tools) {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    interface Tools {
        Optional<String> run(List<String> command) throws InterruptedException;
    }

    static Logout ofThisProcess() throws IOException {
        Path groups = Path.of("/proc/self/cgroup");
        return new Logout(
                Files.isReadable(groups) ? Files.readString(groups) : "",
                System.getProperty("user.name"),
                command -> Optional.of(Tool.run(command, "", ANSWER_MAX))
                        .filter(Tool.Result::isSuccess)
                        .map(Tool.Result::output));
    }

    /// The words before a command that let it outlast the login.
    ///
    /// @throws LaunchException if there are none
    List<String> commandPrefix() throws InterruptedException {
        if (!Pattern.compile("/session-[^/]+\\.scope").matcher(groups).find() || !killsUser()) {
            return List.of();
        }
        if (tools.run(List.of("loginctl", "show-user", user, "--property=Linger"))
                .filter(it -> it.contains("=yes"))
                .isEmpty()) {
            throw LaunchException.ofDetachedRun(
                    "systemd would end the run with this login (KillUserProcesses); run 'loginctl enable-linger' once on that machine, or add --head-job on Slurm");
        }
        return List.of("systemd-run", "--user", "--scope", "--quiet");
    }

    private boolean killsUser() throws InterruptedException {
        List<String> values = tools
                .run(List.of(
                        "busctl",
                        "get-property",
                        "org.freedesktop.login1",
                        "/org/freedesktop/login1",
                        "org.freedesktop.login1.Manager",
                        "KillUserProcesses",
                        "KillOnlyUsers",
                        "KillExcludeUsers"))
                .stream()
                .flatMap(String::lines)
                .toList();
        if (values.size() != 3) {
            return false;
        }
        String quoted = '"' + user + '"';
        boolean isExcluded = values.get(2).equals("as 0")
                ? user.equals("root")
                : values.get(2).contains(quoted);
        return !isExcluded
                && (values.get(1).equals("as 0")
                        ? values.get(0).equals("b true")
                        : values.get(1).contains(quoted));
    }
}
