package dev.hypha.cli.internal.run.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.workers.OwnSession;
import dev.hypha.cli.internal.support.DisplayText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A shell on this machine that deletes a Job when its input ends, and so also after `kill -9` of this JVM. Windows
/// has no shell for that. Thread safe.
final class JobDeleter {
    /// If this JVM ends before the creation is [answered][#creationHasEnded], that request may still be on its way.
    private static final String SCRIPT = "trap '' HUP INT QUIT TERM; [ -n \"$(cat)\" ] || sleep 5; exec \"$@\"";

    private static final Duration DELETING_MAX = Duration.ofSeconds(10);

    private final List<String> command;
    private final Optional<Process> shell;

    /// Called before the Job is created.
    JobDeleter(Kubectl kubectl, String job) throws IOException {
        command = kubectl.request("delete", "job", job, "--ignore-not-found", "--wait=false");
        shell = OwnSession.hasShell()
                ? Optional.of(OwnSession.shell(SCRIPT, command)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start())
                : Optional.empty();
    }

    void creationHasEnded() throws IOException {
        if (shell.isPresent()) {
            shell.get().outputWriter().append("answered\n").flush();
        }
    }

    /// Deletes the Job now, without waiting for its pods, and returns why that has failed, if it has.
    Optional<String> delete() throws IOException, InterruptedException {
        if (shell.isEmpty()) {
            Tool.Result result = Tool.run(command, "", DELETING_MAX);
            return result.isSuccess() ? Optional.empty() : Optional.of(result.errors());
        }
        Process process = shell.get();
        process.getOutputStream().close();
        if (!process.waitFor(DELETING_MAX)) {
            return Optional.of("Kubernetes does not answer");
        }
        return process.exitValue() == 0
                ? Optional.empty()
                : Optional.of(
                        DisplayText.line(new String(process.getErrorStream().readAllBytes(), UTF_8).strip()));
    }
}
