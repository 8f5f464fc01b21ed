package dev.hypha.console;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.Selector;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.security.Permission;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.AuthorityOptions;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.authority.Credentials;
import dev.hypha.security.internal.OwnKey;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemFiles;
import dev.hypha.security.pem.PemKeys;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.tls.CredentialFiles;
import dev.hypha.security.tls.CredentialPaths;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TlsOptions;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Who may use a console, in a cluster with certificates and a policy.
@Timeout(120)
class AccessTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final Policy POLICY = Policy.builder()
            .allow(
                    "staff",
                    rule -> rule.principals("spiffe://shop/node/*", user("console"), user("operator"))
                            .functions("*")
                            .permissions(Permission.values()))
            .allow("viewers", rule -> rule.principals(user("viewer")).permissions(Permission.READ_STATE))
            .allow(
                    "west",
                    rule -> rule.principals(user("west"))
                            .permissions(Permission.READ_STATE)
                            .onNodes(Selector.parse("zone = west")))
            .allow(
                    "approvals",
                    rule -> rule.principals(user("west")).functions("refund").signals("approval"))
            .allow("web", rule -> rule.principals(user("web")).functions("*"))
            .deny("no-salaries", rule -> rule.principals(user("web")).functions("salaries"))
            .build();
    private static final CertificateAuthority AUTHORITY = CertificateAuthority.create(AuthorityOptions.of("shop"));
    private static final List<ClusterRuntime> NODES = new ArrayList<>();

    @TempDir
    private static Path folder;

    private static ClusterRuntime runtime;
    private static Console console;

    private static String user(String name) {
        return "spiffe://shop/client/" + name;
    }

    @BeforeAll
    static void start() throws Exception {
        for (String zone : List.of("east", "west")) {
            NODES.add(member(SpiffeId.node("shop", zone))
                    .label("zone", zone)
                    .listen("tcp://127.0.0.1:0")
                    .start());
        }
        runtime = member(SpiffeId.client("shop", "console")).client().start();
        ConsoleBuilder builder = builder().url(URI.create("https://tools.example.org/ops/hypha/"));
        Stream.of("operator", "viewer", "west", "web").forEach(name -> builder.token(name, "token-of-" + name));
        console = builder.start();
        as("operator")
                .await("overview", answer -> answer.ok().get("nodesAnswering").asInt() == 2);
    }

    private static ClusterRuntimeBuilder member(SpiffeId id) {
        CredentialFiles files = CredentialFiles.open(write(id));
        return ClusterRuntime.builder()
                .security(MutualTls.of(files, TlsOptions.DEFAULTS))
                .policy(POLICY)
                .connectTimeout(Duration.ofMinutes(1))
                .peers(NODES.stream().map(node -> node.endpoint().orElseThrow()).toList());
    }

    private static CredentialPaths write(SpiffeId id) {
        Credentials issued = AUTHORITY.issue(CertificateSpec.of(id).withIps(List.of("127.0.0.1")));
        CredentialPaths paths = new CredentialPaths(
                folder.resolve(id.name() + ".pem"),
                folder.resolve(id.name() + ".key"),
                Optional.empty(),
                folder.resolve("ca.pem"),
                Optional.of(folder.resolve("crl.pem")));
        PemFiles.write(paths.certificate(), Pem.text(issued.chain()));
        PemFiles.writeSecret(paths.key(), PemKeys.text(issued.key()));
        PemFiles.write(paths.trust(), Pem.text(List.of(AUTHORITY.root())));
        PemFiles.write(folder.resolve("crl.pem"), Pem.text(AUTHORITY.currentCrl()));
        return paths;
    }

    private static ConsoleBuilder builder() {
        return Console.builder(runtime).listen(ANY_PORT).policy(() -> POLICY);
    }

    private static Client as(String name) {
        return Client.of(console).bearing("token-of-" + name);
    }

    @AfterAll
    static void stop() {
        console.close();
        runtime.kill();
        NODES.forEach(ClusterRuntime::kill);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE"})
    void aForeignHostAForeignOriginOrNoTokenIsForbidden(String method) throws Exception {
        Client client = Client.of(console);
        String token = "Authorization: Bearer token-of-operator";
        for (String path : List.of(" /", " /api/v1/tasks", " /api/v1/nothing")) {
            for (String host : List.of("other.example", "127.0.0.1.other.example", "localhost@other.example", "")) {
                assertEquals(403, client.raw(method + path, "Host: " + host, token), host);
            }
            for (String origin : List.of("https://other.example", "http://localhost:1", "null")) {
                boolean isFile = path.equals(" /") && List.of("GET", "HEAD").contains(method);
                assertEquals(
                        isFile ? 200 : 403,
                        client.raw(method + path, "Host: localhost", "Origin: " + origin, token),
                        origin);
            }
        }
        for (String path : List.of(" /api/v1/tasks", " /api/v1/openapi.json", " /api/v1/nothing")) {
            assertEquals(403, client.raw(method + path, "Host: localhost"));
            assertEquals(403, client.raw(method + path, "Host: localhost", token + "x"));
        }
    }

    @Test
    void thePublicAddressWorksWithItsPathAndWithout() throws Exception {
        String[] headers = {
            "Host: Tools.example.org", "Origin: https://tools.example.org", "Authorization: bearer token-of-viewer"
        };

        assertEquals(200, Client.of(console).raw("GET /api/v1/nodes", headers));
        assertEquals(200, Client.of(console).raw("GET /ops/hypha/api/v1/nodes", headers));
        assertEquals(302, Client.of(console).raw("GET /ops/hypha", headers));
        assertEquals(404, Client.of(console).raw("GET /../web/app.js", headers));
    }

    @Test
    void aViewerCannotCancelAndTheLogNamesTheViewer() throws Exception {
        String task = as("web").submit("{'function': 'hang'}");
        JsonNode running = as("viewer").awaitState(task, "running").ok();
        assertEquals(user("web"), running.at("/terms/callers/0").asText());

        String lines = logOf(() -> {
            as("viewer").post(task + "/cancel", "").refused(403, "the rule 'viewers' grants read-state");
            return as("operator").post(task + "/cancel", "").ok();
        });

        assertTrue(lines.contains(user("viewer") + " at 127.0.0.1: POST /api/v1/" + task + "/cancel: 403"), lines);
        assertTrue(lines.contains(user("operator") + " at 127.0.0.1: POST /api/v1/" + task + "/cancel: 200"), lines);
        assertTrue(lines.contains(user("operator") + " (through " + user("console") + ") asks to cancel"), lines);
        assertFalse(lines.contains(user("console") + " at ") || lines.contains("token-of"), lines);
        assertEquals(
                "cancelled",
                as("web").awaitState(task, "ended").ok().get("outcome").asText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "operator"})
    void theRecordNamesWhoCancelsATaskThatIsOnNoWorker(String name) throws Exception {
        String task = as("web").submit("{'function': 'hang', 'selector': 'zone = north', 'attempts': 1000}");

        String lines = logOf(() -> as(name).post(task + "/cancel", "").ok());

        String through = " (through " + user("console") + ")";
        String owner = name.equals("web") ? "" : " of " + user("web") + through;
        assertHas(
                lines,
                user(name) + through + " asks to cancel the task " + task.substring("tasks/".length()) + " (hang)"
                        + owner + ": allowed");
    }

    private static String logOf(Callable<?> requests) throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            var _ = requests.call();
        } finally {
            System.setErr(before);
        }
        return log.toString(UTF_8);
    }

    @Test
    void everyRouteChecksAPermission() throws Exception {
        JsonNode paths = as("viewer").get("openapi.json").ok().get("paths");
        assertTrue(paths.size() > 15);
        for (Map.Entry<String, JsonNode> route : paths.properties()) {
            String path = route.getKey()
                    .substring(1)
                    .replace("{id}", "0000000000000001-1")
                    .replace("{name}", "east")
                    .replace("{space}", "hypha");
            if (route.getValue().has("post")) {
                as("viewer").post(path, "").refused(403, "HYP-AUTH-001");
            }
            if (route.getValue().has("get") && !path.equals("session")) {
                as("web").get(path).refused(403, "read-state");
            }
        }
    }

    @Test
    void aRefusalNamesWhatNarrowsTheUsersRules() throws Exception {
        as("west")
                .post("tasks", "{'function': 'hang'}")
                .refused(403, "the rule 'approvals' grants call (signals approval)");
    }

    @Test
    void theRefusalOfAUserWhoMayCallNothingSaysSo() throws Exception {
        as("viewer").post("tasks", "{'function': 'hang'}").refused(403, "may not call any function, no rule allows it");
    }

    @Test
    void theChildrenOfASubmittedTaskHaveOnlyTheRightsOfItsUser() throws Exception {
        as("web").post("tasks", "{'function': 'salaries'}").refused(403, "the rule 'no-salaries'");

        String failure = as("web")
                .awaitState(as("web").submit("{'function': 'report'}"), "ended")
                .ok()
                .get("failure")
                .asText();

        assertTrue(failure.contains(user("web") + " may not call salaries"), failure);
    }

    @Test
    void resultsAndKeysBelongToOneUser() throws Exception {
        String body = "{'function': 'add', 'arguments': [1, 2]}";
        String task = as("web").with("Idempotency-Key", "1").submit(body);

        assertEquals(3, as("web").awaitState(task, "ended").ok().get("result").asInt());
        assertTrue(as("operator").get(task).ok().get("result").isNull());
        assertNotEquals(task, as("operator").with("Idempotency-Key", "1").submit(body));
    }

    @Test
    void rulesForSomeNodesHideTheOthers() throws Exception {
        String task = as("web").submit("{'function': 'hang', 'node': 'east', 'name': 'hidden'}");
        as("viewer").awaitState(task, "running");

        JsonNode nodes = as("west").get("nodes").ok().get("nodes");
        assertEquals(List.of("west"), nodes.findValuesAsText("name"));
        assertTrue(nodes.at("/0/certificateExpiry").isTextual());
        assertEquals(0, as("west").get("tasks?name=hidden").ok().get("total").asInt());
        as("west").get(task + "/stack").refused(404, "the policy does not let this user read");
        as("web").post(task + "/cancel", "").ok();
    }

    @Test
    void theHeaderOfAProxyCountsOnlyIfAskedForAndOnlyFromTheProxy() throws Exception {
        Client.of(console).with("X-User", "operator").get("session").refused(403, "names no user");
        try (Console behind = builder()
                        .proxy("x-user", List.of(InetAddress.getLoopbackAddress()))
                        .start();
                Console elsewhere = builder()
                        .proxy("X-User", List.of(InetAddress.ofLiteral("127.0.0.2")))
                        .start()) {
            Client ada = Client.of(behind).with("X-User", "ada@example.org");
            assertEquals(
                    user("ada@example.org"), ada.get("session").ok().get("user").asText());
            ada.with("X-User", "operator").get("session").refused(403, "the proxy sent");
            Client.of(elsewhere).with("X-User", "operator").get("session").refused(403, "--proxy");
        }
    }

    @Test
    void aClientCertificateCountsUntilItIsRevoked() throws Exception {
        CredentialPaths server = write(SpiffeId.node("shop", "https"));
        SpiffeId ada = SpiffeId.client("shop", "ada");
        try (Console secure =
                builder().https(server.certificate(), server.key()).start()) {
            Client client = presenting(AUTHORITY.issue(CertificateSpec.of(ada)), secure);
            assertEquals(user("ada"), client.get("session").ok().get("user").asText());
            presenting(CertificateAuthority.create(AuthorityOptions.of("shop")).issue(CertificateSpec.of(ada)), secure)
                    .get("session")
                    .refused(403, "certificate is refused");

            AUTHORITY.revoke(ada);
            PemFiles.write(folder.resolve("crl.pem"), Pem.text(AUTHORITY.crl()));

            client.await("session", answer -> answer.status() != 200).refused(403, "HYP-SEC-012");
        }
    }

    private static Client presenting(Credentials credentials, Console secure) throws Exception {
        KeyStore roots = KeyStore.getInstance("PKCS12");
        roots.load(null, null);
        roots.setCertificateEntry("root", AUTHORITY.root());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(roots);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {new OwnKey(credentials.key(), credentials.chain())}, trust.getTrustManagers(), null);
        return new Client(HttpClient.newBuilder().sslContext(context).build(), secure.address(), List.of());
    }

    @Test
    void aFileOfTokensIsFollowedAndHoldsNoSecret() throws Exception {
        Path file = folder.resolve("tokens");
        String ada = Tokens.add(file, "ada");
        try (Console filed = builder().tokens(file).start()) {
            String bob = Tokens.add(file, "bob");
            assertFalse(Files.readString(file).contains(bob));
            Client.of(filed).bearing(ada).get("session").ok();

            Files.writeString(
                    file,
                    Files.readString(file).replace("ada ", "# ada ").replace("\n", " \r\n"),
                    StandardCharsets.UTF_16);
            Client.of(filed).bearing(ada).await("session", answer -> answer.status() == 403);
            Client.of(filed).bearing(bob).get("session").ok();

            Files.writeString(file, "bob " + bob);
            Client.of(filed).bearing(bob).await("session", answer -> answer.status() == 403);
            String message = assertThrows(
                            IllegalArgumentException.class, () -> builder().tokens(file))
                    .getMessage();
            assertTrue(message.contains("line 1") && !message.contains(bob), message);
        }
    }

    @Test
    void unsafeSettingsAndTakenPortsAreRefusedWithTheRemedy() {
        assertDoesNotStart(Console.builder(runtime).listen(ANY_PORT), "--policy");
        assertDoesNotStart(builder().listen(new InetSocketAddress(0)), "--https-certificate");
        int taken = console.address().getPort();
        assertDoesNotStart(
                builder().listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), taken)), "127.0.0.1:" + taken);
    }

    private static void assertDoesNotStart(ConsoleBuilder builder, String part) {
        String message = assertThrows(RuntimeException.class, builder::start).getMessage();
        assertTrue(message.startsWith("HYP-API-009") && message.contains(part), message);
    }
}
