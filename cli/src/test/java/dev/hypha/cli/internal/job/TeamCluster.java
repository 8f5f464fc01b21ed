package dev.hypha.cli.internal.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.LiveCluster.Said;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.policy.PolicyFile;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// A cluster with certificates whose policy can change, and whose nodes can be replaced.
final class TeamCluster implements AutoCloseable {
    static final String STREAMS = "dev.hypha.stream.serve, dev.hypha.stream.check, dev.hypha.stream.start-master";
    static final String GRAPHS = "dev.hypha.graph.serve, dev.hypha.graph.start-master";

    private static final String BASE = """
            rules:
              - {name: nodes, effect: allow, principals: ["spiffe://shop/node/*"], functions: ["*"]}
              - {name: all-paths, effect: allow, principals: ["spiffe://shop/client/operator"], paths: ["*"]}
              - name: operator
                effect: allow
                principals: ["spiffe://shop/client/operator"]
                permissions: [call, read-state, cancel, administer]
                functions: ["*"]
            """;

    private final Path folder;
    private final LiveCluster commands;
    private final List<ClusterRuntime> members = new ArrayList<>();
    private final Map<String, ClusterRuntime> clients = new HashMap<>();
    private final PolicyAuthorizer authorizer = new PolicyAuthorizer(Policy.NOTHING, PolicyAuthorizer.Mode.ENFORCE);
    private Optional<String> peer = Optional.empty();

    TeamCluster(Path folder) throws IOException {
        this.folder = folder.toRealPath();
        this.commands = new LiveCluster(this.folder, BASE);
    }

    /// Sets the policy: that of nodes and the operator, and further rules.
    void policy(int version, String... rules) throws IOException {
        String text = (version > 1 ? "version: " + version + "\n" : "") + BASE + String.join("", rules);
        authorizer.replace(PolicyFile.read(Files.writeString(folder.resolve("policy.yaml"), text)));
    }

    Policy policy() {
        return authorizer.policy();
    }

    static String identity(String client) {
        return "spiffe://shop/client/" + client;
    }

    static String rule(String effect, String client, String scope) {
        return "  - {name: rule-%s, effect: %s, principals: ['%s'], %s}\n"
                .formatted(UUID.randomUUID(), effect, identity(client), scope);
    }

    /// The rules for some functions, and for the folder of a team.
    String team(String client, String functions) {
        return rule("allow", client, "functions: [" + functions + "]")
                + rule("allow", client, "paths: ['" + folder(client) + "']");
    }

    Path folder(String team) {
        return folder.resolve("data").resolve(team);
    }

    /// Starts a node that knows the one before it.
    ClusterRuntime node(String name) throws IOException {
        assertEquals(0, commands.run("ca", "issue", name, "--ip", "127.0.0.1").code());
        ClusterRuntime node = start(name, "listen: tcp://127.0.0.1:0\nresources: {stream-slots: 16, graph-slots: 4}");
        peer = Optional.of(LiveCluster.endpoint(node));
        return node;
    }

    ClusterRuntime client(String name) throws IOException {
        if (!clients.containsKey(name)) {
            commands.issueClient(name);
            clients.put(name, start(name, "client: true\nreplica: true"));
        }
        return clients.get(name);
    }

    private ClusterRuntime start(String name, String settings) throws IOException {
        Path file = Files.writeString(
                folder.resolve(name + ".yaml"),
                "%s\npeers: [%s]\nsecurity: {directory: '%s'}"
                        .formatted(settings, peer.orElse(""), commands.folder(name)));
        ClusterRuntime member = ClusterRuntime.builder()
                .config(ClusterConfig.load(file, Map.of()))
                .authorizer(authorizer)
                .start();
        members.add(member);
        return member;
    }

    /// Runs `hypha job` with the certificate of a client.
    Said job(String client, String... words) throws IOException {
        var _ = client(client);
        List<String> all = new ArrayList<>(List.of("job"));
        all.addAll(List.of(words));
        all.addAll(List.of(
                "--peer",
                peer.orElseThrow(),
                "--directory",
                commands.folder(client).toString()));
        return commands.run(all.toArray(String[]::new));
    }

    /// The file of a stream that runs for ever, and has its checkpoints in the folder of a team.
    String streamFile(String name, String team, String program) {
        return "{name: %s, program: {name: %s}, checkpoint: {every: 200ms, store: file, path: '%s'}}"
                .formatted(name, program, folder(team).resolve("checkpoints"));
    }

    StreamSpec stream(String name, String team) {
        return StreamSpec.parse(streamFile(name, team, "ticks"));
    }

    /// Waits until a stream has published more results.
    static void awaitResults(SubmittedStream stream) throws InterruptedException {
        long before = stream.status().progress().published();
        StreamStatus last = Await.value(
                stream::status, it -> it.state().isEnd() || it.progress().published() > before);
        assertEquals(StreamStatus.State.RUNNING, last.state(), last::line);
    }

    @Override
    public void close() {
        members.reversed().forEach(ClusterRuntime::kill);
    }
}
