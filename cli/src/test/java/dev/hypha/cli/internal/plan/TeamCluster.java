package dev.hypha.cli.internal.plan;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.console.Console;
import dev.hypha.console.ConsoleBuilder;
import dev.hypha.coordination.Coordination;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.RolloutDriver;
import dev.hypha.rollout.Rollouts;
import dev.hypha.rollout.internal.AllowList;
import dev.hypha.rollout.internal.ExtensionRegistry;
import dev.hypha.rollout.internal.PlanReader;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.AuthorityOptions;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.authority.Credentials;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemFiles;
import dev.hypha.security.pem.PemKeys;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyFile;
import dev.hypha.security.tls.CredentialFiles;
import dev.hypha.security.tls.CredentialPaths;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TlsOptions;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/// A worker that drives plans, a console, and clients with certificates of their own.
final class TeamCluster implements AutoCloseable {
    static final List<String> CALLERS = List.of("nobody", "payroll", "orders", "reader", "operator");
    static final Duration LONG = Duration.ofMinutes(2);

    private static final String RULES = """
            rules:
              - name: staff
                effect: allow
                principals: ["spiffe://shop/node/*", spiffe://shop/client/operator, spiffe://shop/client/console]
                permissions: [call, cancel, administer, read-state, drain]
                functions: ["*"]
              - name: staff-paths
                effect: allow
                principals: ["spiffe://shop/node/*", spiffe://shop/client/operator, spiffe://shop/client/console]
                paths: ["*"]
              - {name: reader, effect: allow, principals: [spiffe://shop/client/reader], permissions: [read-state]}
              - name: plans
                effect: allow
                principals: [spiffe://shop/client/orders, spiffe://shop/client/payroll]
                functions: [dev.hypha.rollout.check, "dev.hypha.coordination.*.rollout"]
              - {name: orders, effect: allow, principals: [spiffe://shop/client/orders], functions: ["plans.orders.*"]}
              - {name: files, effect: allow, principals: [spiffe://shop/client/orders], paths: ['FOLDER/orders']}
              - {name: no-pay, effect: deny, principals: [spiffe://shop/client/orders], functions: ["plans.payroll.*"]}
            """;

    private final CertificateAuthority authority = CertificateAuthority.create(AuthorityOptions.of("shop"));
    private final Map<String, ClusterRuntime> clients = new HashMap<>();
    private final List<String> record = new CopyOnWriteArrayList<>();
    private final Logger audit = (Logger) LoggerFactory.getLogger("dev.hypha.audit");
    private final Level levelBefore = audit.getLevel();
    private final AppenderBase<ILoggingEvent> recorder = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            record.add(event.getFormattedMessage());
        }
    };
    private final HttpClient http = HttpClient.newHttpClient();
    private final Path folder;
    private final Policy policy;
    private final ClusterRuntime worker;
    private Optional<Console> console = Optional.empty();

    /// @param version the first line of the policy
    TeamCluster(Path folder, String version) throws IOException {
        this.folder = folder.toRealPath();
        policy = PolicyFile.read(Files.writeString(
                folder.resolve("policy.yaml"), version + "\n" + RULES.replace("FOLDER", this.folder.toString())));
        recorder.start();
        audit.addAppender(recorder);
        audit.setLevel(Level.INFO);
        worker = member(SpiffeId.node("shop", "w1"))
                .listen("tcp://127.0.0.1:0")
                .coordination(Map.of("algorithm", "single"))
                .start();
        var _ = RolloutDriver.builder(worker)
                .checkpoints(new MemoryCheckpointStore())
                .takeover(LONG)
                .allow(folder.toString(), "http://127.0.0.1:*", "function:plans.*", "nodes")
                .start();
    }

    static String identity(String client) {
        return "spiffe://shop/client/" + client;
    }

    private ClusterRuntimeBuilder member(SpiffeId id) {
        Credentials issued = authority.issue(CertificateSpec.of(id).withIps(List.of("127.0.0.1")));
        CredentialPaths paths = new CredentialPaths(
                folder.resolve(id.name() + ".pem"),
                folder.resolve(id.name() + ".key"),
                Optional.empty(),
                folder.resolve("ca.pem"),
                Optional.empty());
        PemFiles.write(paths.certificate(), Pem.text(issued.chain()));
        PemFiles.writeSecret(paths.key(), PemKeys.text(issued.key()));
        PemFiles.write(paths.trust(), Pem.text(List.of(authority.root())));
        return ClusterRuntime.builder()
                .security(MutualTls.of(CredentialFiles.open(paths), TlsOptions.DEFAULTS))
                .policy(policy)
                .connectTimeout(LONG);
    }

    ClusterRuntime client(String name) {
        return clients.computeIfAbsent(
                name,
                _ -> member(SpiffeId.client("shop", name))
                        .client()
                        .peers(List.of(worker.endpoint().orElseThrow()))
                        .start());
    }

    Rollouts rollouts(String client) {
        return Rollouts.of(client(client)).within(LONG);
    }

    Coordination coordination(String client) {
        return Coordination.of(client(client)).within(LONG);
    }

    /// What a driver makes of a plan.
    PlanReader.Checked checked(Plan plan, String suffix) {
        try (ExtensionRegistry registry =
                new ExtensionRegistry(worker, new AllowList(List.of("*")), Optional.empty())) {
            return new PlanReader(registry).read(plan.text(), suffix, Map.of());
        }
    }

    /// The host and port of the worker.
    String address() {
        return worker.endpoint().orElseThrow().toString().replace("tcp://", "");
    }

    /// Asks the console. It repeats a request for which the console's patience was too short.
    HttpResponse<String> ask(String user, String method, String path, String body) {
        if (console.isEmpty()) {
            ConsoleBuilder builder = Console.builder(client("console"))
                    .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .policy(() -> policy);
            CALLERS.forEach(name -> builder.token(name, "token-of-" + name));
            console = Optional.of(builder.start());
        }
        HttpRequest request = HttpRequest.newBuilder(
                        console.orElseThrow().address().resolve("/api/v1" + path))
                .header("Authorization", "Bearer token-of-" + user)
                .header("Content-Type", body.startsWith("name") ? "application/yaml" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return Await.value(
                () -> http.send(request, HttpResponse.BodyHandlers.ofString()), it -> it.statusCode() != 503);
    }

    void awaitRecord(String line) {
        Await.until(() -> line + " in " + record, () -> record.stream().anyMatch(each -> each.contains(line)));
    }

    /// A plan of one step, for a tenant of its own.
    static Plan plan(String name, String step) {
        return new Plan("name: %1$s\ntenants: [%1$s]\nstages: [{name: one, health: none, steps: [%2$s]}]\n"
                .formatted(name, step));
    }

    static Plan calling(String name, String function) {
        return plan(name, "{type: call, function: " + function + ", arguments: {plan: " + name + "}}");
    }

    /// A plan that waits for an approval.
    static Plan waiting(String name) {
        return new Plan(calling(name, "plans.orders.fix").text() + "waves: [{wave: 1, approval: true}]\n");
    }

    @Override
    public void close() {
        console.ifPresent(Console::close);
        http.close();
        clients.values().forEach(ClusterRuntime::kill);
        worker.close();
        audit.detachAppender(recorder);
        audit.setLevel(levelBefore);
    }
}
