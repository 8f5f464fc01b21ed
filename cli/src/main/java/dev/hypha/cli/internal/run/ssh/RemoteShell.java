package dev.hypha.cli.internal.run.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.keeper.MarkedLines;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.spi.internal.Durations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/// A shell on a host, in which the functions of `host.sh` are called. Each line is sent only after the answer to the
/// one before, so the shell cannot read ahead into bytes that are meant for `head` or the worker.
final class RemoteShell {
    private static final String MARK = "hypha-run:";
    private static final int SSH_HAS_FAILED = 255;
    private static final int NOT_FOUND = 127;
    private static final int LINES_QUOTED = 3;
    private static final Duration LOGIN_MAX = Duration.ofSeconds(30);

    /// `host.sh` gives up after the same time.
    private static final Duration ANSWER_MAX = Duration.ofMinutes(2);

    private final SshTarget target;
    private final Carrier ssh;

    RemoteShell(SshTarget target) {
        this.target = target;
        ssh = target.startShell();
    }

    Carrier carrier() {
        return ssh;
    }

    /// Sends `host.sh`.
    void logIn() throws IOException, InterruptedException {
        try (InputStream script = Objects.requireNonNull(RemoteShell.class.getResourceAsStream("host.sh"))) {
            var _ = exchange(script.readAllBytes(), LOGIN_MAX);
        }
    }

    /// Calls a function, and returns its answer. The arguments stay text, whatever they contain.
    String call(String function, List<String> arguments) throws InterruptedException {
        String quoted = arguments.stream()
                .map(each -> " '" + each.replace("'", "'\\''") + "'")
                .collect(Collectors.joining());
        return exchange((function + quoted + "\n").getBytes(UTF_8), ANSWER_MAX);
    }

    String call(String function, String... arguments) throws InterruptedException {
        return call(function, List.of(arguments));
    }

    void upload(ShippedFile file) throws IOException, InterruptedException {
        byte[] content = file.read();
        var _ = call("receive", file.name(), Integer.toString(content.length));
        var _ = exchange(content, ANSWER_MAX);
    }

    private String exchange(byte[] request, Duration limit) throws InterruptedException {
        try {
            ssh.input().write(request);
            ssh.input().flush();
        } catch (IOException e) {
            // The shell has ended, and its output says why.
        }
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        FutureTask<String> answer =
                new FutureTask<>(() -> MarkedLines.next(ssh.process().getInputStream(), MARK, said));
        Thread.ofPlatform().daemon().name("hypha-run-answer").start(answer);
        try {
            return answer.get(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            int exitCode = ssh.process().waitFor();
            if (exitCode == NOT_FOUND && lastLines(said).contains(" ssh: ")) {
                throw SshTarget.noClient(lastLines(said));
            }
            throw exitCode == SSH_HAS_FAILED
                    ? target.failure(lastLines(said))
                    : LaunchException.ofWorker("the host cannot be prepared: " + lastLines(said));
        } catch (TimeoutException e) {
            throw LaunchException.ofSilentHost("its shell does not answer within " + Durations.text(limit) + " ("
                    + lastLines(said) + "); look for a login script that waits");
        }
    }

    private static String lastLines(ByteArrayOutputStream said) {
        List<String> lines =
                said.toString(UTF_8).lines().filter(line -> !line.isBlank()).toList();
        return lines.isEmpty()
                ? "it prints nothing"
                : DisplayText.line(String.join(
                        "; ", lines.subList(Math.max(0, lines.size() - LINES_QUOTED), lines.size())));
    }
}
