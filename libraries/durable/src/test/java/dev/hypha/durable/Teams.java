package dev.hypha.durable;

import static java.time.Duration.ofMinutes;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.security.Identity;
import dev.hypha.security.PeerClaim;
import dev.hypha.security.PeerEvidence;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.policy.PolicyFile;
import dev.hypha.testkit.internal.TeamsGuide;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The cluster `shop`, whose members have identities and follow one policy.
public final class Teams implements AutoCloseable {
    /// The rules of the operator, which may do everything.
    public static final String OPERATOR = """
              - {name: operator, effect: allow, principals: [spiffe://shop/client/operator], functions: ["*"],
                 permissions: [call, read-state, cancel, administer]}
              - {name: operator-signals, effect: allow, principals: [spiffe://shop/client/operator], functions: ["*"], signals: ["*"]}
            """;

    private final Path folder;
    private final TestDatabase database;
    private final List<ClusterRuntime> members = new ArrayList<>();
    private final PolicyAuthorizer rules = new PolicyAuthorizer(Policy.NOTHING, PolicyAuthorizer.Mode.ENFORCE);

    /// Accepts every member under the name that it claims.
    private record Named(SpiffeId own) implements SecurityProvider {
        @Override
        public void checkListen(InetAddress address) {}

        @Override
        public void checkConnect(InetAddress address) {}

        @Override
        public Identity authenticate(PeerEvidence evidence, PeerClaim claim) {
            return idOf(claim.node().name(), claim.runsCalls()).identity();
        }

        @Override
        public Optional<SpiffeId> self() {
            return Optional.of(own);
        }
    }

    public Teams(Path folder, TestDatabase database) {
        this.folder = folder;
        this.database = database;
    }

    private static SpiffeId idOf(String name, boolean isWorker) {
        return isWorker ? SpiffeId.node("shop", name) : SpiffeId.client("shop", name);
    }

    public static String uriOf(String client) {
        return idOf(client, false).identity().uri();
    }

    /// A rule that allows a client something.
    public static String allow(String client, String fields) {
        return "  - {name: r" + Integer.toHexString((client + fields).hashCode()) + ", effect: allow, principals: ["
                + uriOf(client) + "], " + fields + "}\n";
    }

    public void follow(int version, String... allRules) throws IOException {
        follow((version == 1 ? "" : "version: " + version + "\n") + "rules:\n" + String.join("", allRules));
    }

    /// Follows the policy of `docs/teams.md`, and further rules.
    public void followGuide(String... moreRules) throws IOException {
        follow(TeamsGuide.policy() + String.join("", moreRules));
    }

    private void follow(String text) throws IOException {
        rules.replace(PolicyFile.read(Files.writeString(folder.resolve("policy.yaml"), text), _ -> {}));
    }

    /// Starts a worker with the store.
    ///
    /// @param more lines of configuration
    public ClusterRuntime worker(String name, String... more) throws IOException {
        String store =
                database.keys().entrySet().stream().map(each -> each + "\n").collect(Collectors.joining());
        return start(name, true, "listen=tcp://127.0.0.1:0\ndurable.lease=1h\n" + store + String.join("\n", more));
    }

    public ClusterRuntime client(String name) throws IOException {
        return start(name, false, "client=true");
    }

    private ClusterRuntime start(String name, boolean isWorker, String keys) throws IOException {
        Path file = Files.writeString(
                folder.resolve(name + ".properties"), "cluster=shop\nfencing=off\nnode=" + name + "\n" + keys);
        ClusterRuntimeBuilder builder = ClusterRuntime.builder()
                .config(ClusterConfig.load(file, Map.of()))
                .security(new Named(idOf(name, isWorker)))
                .functions(new TeamOrdersCatalogue())
                .connectTimeout(ofMinutes(2))
                .authorizer(rules)
                .peers(members.stream()
                        .flatMap(each -> each.endpoint().stream())
                        .toList());
        members.add(builder.start());
        return members.getLast();
    }

    @Override
    public void close() {
        members.forEach(ClusterRuntime::kill);
    }
}
