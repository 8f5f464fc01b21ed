package dev.hypha.cli.internal.console;

import dev.hypha.alerts.console.AlertSettings;
import dev.hypha.alerts.console.AlertsConsole;
import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.ListenAddress;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.ConsoleBuilder;
import dev.hypha.console.Tokens;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.policy.PolicyException;
import dev.hypha.security.policy.PolicyFile;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.internal.Services;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The `console` command: serves the REST API and the web console until the process is stopped.
@Command(
        name = "console",
        description = "Serves a REST API and a web console for a running cluster.",
        footer = {
            "",
            "Without --tokens, --user-header and HTTPS, it prints an address that signs you in with the console's own rights."
                    + " Users can submit the functions on its class path.",
            "",
            "Exit code 1: it could not start; 2: wrong usage."
        })
final class ConsoleCommand extends ClusterCommand {
    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "The address to listen at; port 0 takes any free one (default: ${DEFAULT-VALUE}).")
    private String listen = "127.0.0.1:" + Console.DEFAULT_PORT;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "An address under which users reach the console, such as that of a proxy; repeat for more. Other host names are refused.")
    private List<URI> urls = List.of();

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description = "The rights of users: the same policy as the nodes have. Required with certificates.")
    private @Nullable Path policy;

    @Option(names = "--tokens", paramLabel = "FILE", description = "The users that 'hypha console token' has added.")
    private @Nullable Path tokens;

    @Option(
            names = "--user-header",
            paramLabel = "NAME",
            description = "Trust a proxy that names the user in this header, such as X-Forwarded-User.")
    private @Nullable String userHeader;

    @Option(
            names = "--proxy",
            paramLabel = "ADDRESS",
            description = "An address from which that proxy connects; repeat for more (default: loopback).")
    private List<InetAddress> proxies = List.of();

    @Option(
            names = "--https-certificate",
            paramLabel = "FILE",
            description =
                    "Serve HTTPS with this certificate in PEM. Users can then present certificates of the cluster.")
    private @Nullable Path certificate;

    @Option(names = "--https-key", paramLabel = "FILE", description = "The private key of that certificate in PEM.")
    private @Nullable Path key;

    @Option(names = "--insecure-http", description = "Allow plain HTTP beyond loopback.")
    private boolean insecureHttp;

    @Option(
            names = "--alerts",
            paramLabel = "FILE",
            description = "The receivers, thresholds and store of alerts; see docs/alerts.md.")
    private @Nullable Path alerts;

    @Option(names = "--no-alerts", description = "Raise no alerts, and store nothing.")
    private boolean noAlerts;

    private AlertSettings alertSettings = AlertSettings.DEFAULT;

    ConsoleCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ClusterRuntime connect(ClientOptions client) {
        if ((certificate == null) != (key == null)) {
            throw wrong("HTTPS needs both --https-certificate and --https-key");
        }
        if (userHeader == null && !proxies.isEmpty()) {
            throw wrong("--proxy needs --user-header, the header in which the proxy names the user");
        }
        if (alerts != null && noAlerts) {
            throw wrong("--alerts and --no-alerts contradict each other");
        }
        alertSettings = alerts == null ? AlertSettings.DEFAULT : AlertSettings.load(alerts);
        // Limits of the JDK's server, for the whole JVM: the seconds for sending a request, and the connections.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "30");
        System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "2048");
        return client.connect(Services.load(Catalogue.class).toArray(Catalogue[]::new));
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        ConsoleBuilder builder = builder(runtime);
        String signIn = "";
        if (tokens == null
                && userHeader == null
                && (key == null || runtime.security().self().isEmpty())) {
            String token = Tokens.random();
            builder.token(runtime.security().self().map(SpiffeId::name).orElse("operator"), token);
            signIn = "#token=" + token;
        }
        try (PolicyFile rights = policy == null ? null : PolicyFile.open(policy, PolicyAuthorizer.Mode.ENFORCE);
                Console console = (rights == null ? builder : builder.policy(rights.authorizer()::policy)).start()) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(console, runtime), "hypha-console-stop"));
            out().println("The console of the cluster " + runtime.cluster() + " is at " + console.address() + signIn);
            out().flush();
            new CountDownLatch(1).await();
            return OK;
        } catch (UncheckedIOException | PolicyException e) {
            err().println("hypha: " + e.getMessage());
            return NOT_WELL;
        }
    }

    private ConsoleBuilder builder(ClusterRuntime runtime) {
        ConsoleBuilder builder =
                Console.builder(runtime).listen(ListenAddress.parse(listen, this, Console.DEFAULT_PORT));
        urls.forEach(builder::url);
        if (!noAlerts) {
            AlertSettings kept = alertSettings.orInFolder(stateFolder());
            builder.part(new AlertsConsole(urls.isEmpty() ? kept : kept.orLinkingTo(urls.getFirst())));
        }
        if (tokens != null) {
            builder.tokens(tokens);
        }
        if (userHeader != null) {
            builder.proxy(
                    userHeader,
                    proxies.isEmpty()
                            ? List.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("::1"))
                            : proxies);
        }
        if (certificate != null && key != null) {
            builder.https(certificate, key);
        }
        return insecureHttp ? builder.insecure() : builder;
    }

    private Path stateFolder() {
        return folderIn("XDG_STATE_HOME")
                .or(() -> folderIn("HOME").filter(Files::isWritable).map(home -> home.resolve(".local/state")))
                .map(it -> it.resolve("hypha"))
                .orElse(surroundings().folder().resolve("hypha-state"));
    }

    private Optional<Path> folderIn(String variable) {
        return Optional.ofNullable(surroundings().environment().get(variable))
                .filter(it -> !it.isBlank())
                .map(Path::of);
    }

    private static void stop(Console console, ClusterRuntime runtime) {
        console.close();
        runtime.close();
    }
}
