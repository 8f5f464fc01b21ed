package dev.hypha.cli.internal.run.detached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.support.JsonObject;
import dev.hypha.spi.internal.BackgroundLoop;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// Answers the requests of [RemoteRuns] on the host of `--on`, a line of JSON each. It comes from the same jars, so the
/// lines need no version. It keeps nothing, and ends with its input.
public final class HostMain {
    /// On a link that hangs, `sshd` may keep the input open for hours.
    private static final Duration SILENCE_MAX = Duration.ofMinutes(5);

    private final Runs runs = new LocalRuns(System.getenv());

    private HostMain() {}

    /// Serves until the input ends.
    ///
    /// @param arguments none
    public static void main(String[] arguments) throws IOException, InterruptedException {
        HostMain host = new HostMain();
        AtomicBoolean wasAsked = new AtomicBoolean(true);
        new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-silence"), () -> {
                    if (!wasAsked.getAndSet(false)) {
                        System.exit(1);
                    }
                    return SILENCE_MAX;
                })
                .start();
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = in.readLine(); line != null && line.startsWith("{"); line = in.readLine()) {
            wasAsked.set(true);
            out.println(RemoteShell.MARK + host.answer(line).line());
        }
    }

    private JsonObject answer(String line) throws InterruptedException {
        try {
            return perform(JsonObject.parse(line));
        } catch (LaunchException e) {
            return JsonObject.empty().set("failure", String.valueOf(e.getMessage()));
        } catch (IOException | IllegalArgumentException e) {
            return JsonObject.empty()
                    .set("failure", String.valueOf(RunPlace.trouble(e).getMessage()));
        }
    }

    private JsonObject perform(JsonObject request) throws IOException, InterruptedException {
        String name = request.text("name");
        Map<String, String> variables = new HashMap<>();
        request.object("variables").fields().forEach((key, value) -> variables.put(key, String.valueOf(value)));
        JsonObject answer = JsonObject.empty();
        switch (RemoteRuns.Request.valueOf(request.text("request"))) {
            case START ->
                answer.set(
                        "run",
                        runs.start(Launch.of(request.object("launch")), variables)
                                .json());
            case AGAIN -> answer.set("run", runs.again(name, variables).json());
            case MISSING -> answer.set("paths", runs.missing(name, request.texts("paths")));
            case LIST ->
                answer.set("runs", runs.list().stream().map(RunStatus::json).toList());
            case STATUS -> answer.set("run", runs.status(name).json());
            case CONSOLE ->
                runs.console(name)
                        .ifPresent(it -> answer.set("console", it.json().fields()));
            case READ -> {
                Runs.Piece piece = runs.read(name, request.number("position"));
                byte[] records = piece.records().text().getBytes(ISO_8859_1);
                answer.set("from", piece.records().from())
                        .set("records", Base64.getEncoder().encodeToString(records));
                piece.last().ifPresent(status -> answer.set("run", status.json()));
            }
            case STOP -> runs.stop(name);
            case REMOVE -> runs.remove(name);
        }
        return answer;
    }
}
