package dev.hypha.cli.internal.run.detached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hypha.cli.internal.run.hosts.CommandHost;
import dev.hypha.cli.internal.run.hosts.Shipment;
import dev.hypha.cli.internal.run.program.CommandJars;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.ssh.SshMachine;
import dev.hypha.cli.internal.run.ssh.SshTarget;
import dev.hypha.cli.internal.support.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The runs of an SSH host, through [HostMain]. After a lost connection, the next request logs in again.
final class RemoteRuns implements Runs {
    enum Request {
        START,
        AGAIN,
        MISSING,
        LIST,
        STATUS,
        CONSOLE,
        READ,
        STOP,
        REMOVE
    }

    private final SshMachine machine;
    private final RunCache cache;
    private final Shipment shipment;
    private @Nullable CommandHost host;

    RemoteRuns(SshTarget target, RunCache cache, Messages messages) {
        this.cache = cache;
        machine = SshMachine.withoutAgent(target, messages);
        shipment = new Shipment(cache, messages);
    }

    @Override
    public Launch receive(Launch launch) throws IOException, InterruptedException {
        CommandHost there =
                connect(launch.jars().stream().map(jar -> Path.of(jar.path())).toList());
        Function<Launch.Jar, Launch.Jar> sent = jar -> new Launch.Jar(there.placeOf(Path.of(jar.path())), jar.keptAs());
        return launch.with(
                launch.code().ofHypha().stream().map(sent).toList(),
                launch.code().ofProgram().stream().map(sent).toList());
    }

    @Override
    public RunStatus start(Launch launch, Map<String, String> variables) throws IOException, InterruptedException {
        return askOnce(request(Request.START, "").set("launch", launch.json().fields()), variables);
    }

    @Override
    public RunStatus again(String name, Map<String, String> variables) throws IOException, InterruptedException {
        return askOnce(request(Request.AGAIN, name), variables);
    }

    /// Nobody knows whether a start whose answer is lost has happened.
    private RunStatus askOnce(JsonObject request, Map<String, String> variables)
            throws IOException, InterruptedException {
        try {
            return RunStatus.of(ask(request.set("variables", variables)).object("run"));
        } catch (LaunchException e) {
            throw e.mayPass()
                    ? LaunchException.reported(e.getMessage() + ". The run may have begun: see hypha runs ls")
                    : e;
        }
    }

    @Override
    public List<String> missing(String name, List<String> paths) throws IOException, InterruptedException {
        return paths.isEmpty()
                ? paths
                : ask(request(Request.MISSING, name).set("paths", paths)).texts("paths");
    }

    @Override
    public List<RunStatus> list() throws IOException, InterruptedException {
        return ask(request(Request.LIST, "")).objects("runs").stream()
                .map(RunStatus::of)
                .toList();
    }

    @Override
    public RunStatus status(String name) throws IOException, InterruptedException {
        return RunStatus.of(ask(request(Request.STATUS, name)).object("run"));
    }

    @Override
    public Optional<ConsoleAccess> console(String name) throws IOException, InterruptedException {
        JsonObject answer = ask(request(Request.CONSOLE, name));
        return answer.has("console") ? Optional.of(ConsoleAccess.of(answer.object("console"))) : Optional.empty();
    }

    @Override
    public Piece read(String name, long position) throws IOException, InterruptedException {
        JsonObject answer = ask(request(Request.READ, name).set("position", position));
        String records = new String(Base64.getDecoder().decode(answer.text("records")), ISO_8859_1);
        return new Piece(
                new OutputLog.Records(answer.number("from"), records),
                answer.has("run") ? Optional.of(RunStatus.of(answer.object("run"))) : Optional.empty());
    }

    @Override
    public void stop(String name) throws IOException, InterruptedException {
        var _ = ask(request(Request.STOP, name));
    }

    @Override
    public void remove(String name) throws IOException, InterruptedException {
        var _ = ask(request(Request.REMOVE, name));
    }

    private static JsonObject request(Request kind, String name) {
        return JsonObject.empty().set("request", kind.name()).set("name", name);
    }

    private JsonObject ask(JsonObject request) throws IOException, InterruptedException {
        CommandHost there = host != null ? host : connect(List.of());
        JsonObject answer;
        try {
            answer = JsonObject.parse(there.ask(request.line()));
        } catch (LaunchException | IOException e) {
            close();
            throw LaunchException.ofSilentHost("the connection is lost ("
                            + String.valueOf(e.getMessage()).replaceFirst("^HYP-\\S+ ", "") + ")")
                    .on(machine.name());
        }
        if (answer.has("failure")) {
            throw LaunchException.reported(answer.text("failure")).on(machine.name());
        }
        return answer;
    }

    private CommandHost connect(List<Path> files) throws IOException, InterruptedException {
        close();
        List<Path> classPath = List.copyOf(CommandJars.ofCommand(cache).keySet());
        try {
            CommandHost started = CommandHost.start(machine, shipment, HostMain.class, classPath, files);
            host = started;
            return started;
        } catch (LaunchException e) {
            throw e.on(machine.name());
        }
    }

    @Override
    public void close() {
        if (host != null) {
            host.close();
            host = null;
        }
    }
}
