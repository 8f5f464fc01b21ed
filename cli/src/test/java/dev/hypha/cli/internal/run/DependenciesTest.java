package dev.hypha.cli.internal.run;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.hypha.cli.internal.run.program.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The real resolver, with a repository and a proxy on loopback.
@Tag("process")
class DependenciesTest extends ProgramFixture {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer repository;
    private HttpServer proxy;

    @BeforeEach
    void serve() throws IOException {
        repository = server(401, "WWW-Authenticate", "Authorization");
        proxy = server(407, "Proxy-Authenticate", "Proxy-Authorization");
        environment.put("MAVEN_OPTS", "-Duser.home=" + folder);
        settings("*", "secret", "");
        publish("tax", "1", "");
    }

    @AfterEach
    void stop() {
        repository.stop(0);
        proxy.stop(0);
    }

    private HttpServer server(int refusal, String challenge, String header) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        String login = "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(UTF_8));
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI().toString());
                Path file = folder.resolve("served" + exchange.getRequestURI().getPath());
                if (!login.equals(exchange.getRequestHeaders().getFirst(header))) {
                    exchange.getResponseHeaders().add(challenge, "Basic realm=\"shop\"");
                    exchange.sendResponseHeaders(refusal, -1);
                } else if (Files.exists(file)) {
                    exchange.sendResponseHeaders(200, Files.size(file));
                    Files.copy(file, exchange.getResponseBody());
                } else {
                    exchange.sendResponseHeaders(404, -1);
                }
            }
        });
        server.start();
        return server;
    }

    private String address() {
        return "http://127.0.0.1:" + repository.getAddress().getPort();
    }

    private void settings(String mirrorOf, String password, String more) throws IOException {
        write(".m2/settings.xml", """
                <settings><localRepository>${user.home}/local</localRepository>
                <mirrors><mirror><id>firm</id><mirrorOf>%s</mirrorOf><url>%s</url></mirror></mirrors>
                <servers><server><id>firm</id><username>ann</username><password>%s</password></server>
                <server><id>own</id><username>ann</username><password>secret</password></server></servers>
                %s</settings>""".formatted(mirrorOf, address(), password, more));
    }

    private static String names(String artifact, String version) {
        return "<groupId>shop</groupId><artifactId>" + artifact + "</artifactId><version>" + version + "</version>";
    }

    private static String dependency(String artifact, String version, String scope) {
        return "<dependency>" + names(artifact, version) + "<scope>" + scope + "</scope></dependency>";
    }

    private void publish(String artifact, String version, String more) throws IOException {
        String path = "served/shop/" + artifact + "/" + version + "/" + artifact + "-" + version;
        write(
                path + ".pom",
                "<project><modelVersion>4.0.0</modelVersion>" + names(artifact, version) + more + "</project>");
        jar(path + ".jar");
    }

    private Path script(String lines) throws IOException {
        return write("Job.java", lines + "\nvoid main() {}");
    }

    @Test
    void librariesComeFromTheMirrorWithTheirOwnAndASecondRunNeedsNoResolver() throws IOException {
        publish("tax", "2", "");
        publish(
                "till",
                "1",
                "<dependencies>" + dependency("tax", "1", "runtime") + dependency("checks", "1", "test")
                        + dependency("runtime-api", "9", "compile").replace("shop", "dev.hypha") + "</dependencies>");
        publish(
                "bom",
                "1",
                "<dependencyManagement><dependencies>" + dependency("till", "1", "compile")
                        + dependency("tax", "2", "runtime") + "</dependencies></dependencyManagement>");
        jar("served/shop/till/1/till-1-linux.jar");
        environment.put("SYSTEM", "linux");
        Path job = script(
                "//DEPS shop:bom:1@pom\n//DEPS shop:till, shop:till:${none:1}:${env.SYSTEM} // why\n// DEPS no:such:1");

        assertEquals("Job.jar till-1.jar tax-2.jar till-1-linux.jar", jarNames(read(job)), said::toString);
        assertHas(said, "downloading tax-2.jar (1 KB)");

        Files.delete(folder.resolve("local/shop/tax/2/tax-2.jar"));
        List<Path> jars = read(job).jars();
        assertHas(said, "downloading tax-2.jar");

        stop();
        assertEquals(jars, read(job).jars());
        assertEquals("", said.toString());
    }

    @Test
    void theProxyOfTheSettingsCarriesAllAndARangeOfTheOptionWins() throws IOException {
        settings(
                "*",
                "secret",
                "<proxies><proxy><protocol>http</protocol><host>127.0.0.1</host><port>"
                        + proxy.getAddress().getPort()
                        + "</port><username>ann</username><password>secret</password></proxy></proxies>");
        write(
                "served/shop/tax/maven-metadata.xml",
                "<metadata><versioning><versions><version>1</version></versions></versioning></metadata>");

        assertEquals("Job.jar tax-1.jar", jarNames(read(script("//DEPS shop:tax:5"), "shop:tax:[1,2)")));
        assertFalse(requests.isEmpty());
        assertTrue(requests.stream().allMatch(each -> each.startsWith(address())), requests::toString);
    }

    @Test
    void aRefusedLoginIsNamedAndARepositoryOfTheScriptHasItsOwn() throws IOException {
        settings("*,!own", "wrong", "");
        assertHas(refusal(script(""), "shop:tax:1"), "shop:tax", address(), "401", "settings.xml");

        assertEquals(
                "Job.jar tax-1.jar",
                jarNames(read(script("//REPOS own=" + address() + "\n//DEPS shop:tax:1"))),
                said::toString);
    }

    @Test
    void aMissingLibraryIsNamedAndFoundOnceItIsPublished() throws IOException {
        assertHas(
                refusal(script("//DEPS shop:till:1\nTill till;")),
                "Could not find artifact shop:till:jar:1",
                address());

        publish("till", "1", "");
        assertEquals("Job.jar till-1.jar", jarNames(read(script("//DEPS shop:till:1"))), said::toString);
    }

    @Test
    void whatTheClassPathOrHyphaHasIsNotResolved() throws IOException {
        classPath.add(jar("tax-0.9.jar").toString());
        classPath.add(
                jar("all.jar", "META-INF/maven/shop/till/pom.properties", "").toString());

        Program program =
                read(script("//DEPS shop:bom:1@pom shop:tax:1 shop:till dev.hypha:runtime-cluster:0.1.0-SNAPSHOT"));

        assertEquals("Job.jar tax-0.9.jar all.jar", jarNames(program));
        assertEquals("", said.toString());
        assertEquals("missing", resource(program, "org/eclipse/aether/RepositorySystem.class"));
    }

    @Test
    void aScriptThatCompilesWithoutItsLibrariesRunsOfflineWithAWarning() throws IOException {
        environment.put("MAVEN_ARGS", "--offline");
        assertEquals("Job.jar", jarNames(read(script("//DEPS shop:tax:1"))));
        assertHas(said, "runs without the libraries", "offline");
        assertEquals(List.of(), requests);
    }

    @Test
    void wrongWordsAreExplained() throws IOException {
        assertHas(refusal(script(""), "tax"), "'tax' names no library");
        assertHas(refusal(script(""), "shop:tax:${tax.version}"), "tax.version", "has no value");
        assertHas(refusal(script("//REPOS firm"), "shop:tax:1"), "'firm' in //REPOS");
        assertHas(refusal(script(""), "shop:tax"), "shop:tax has no version");
    }
}
