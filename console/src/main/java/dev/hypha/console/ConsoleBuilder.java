package dev.hypha.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.internal.access.Authentication;
import dev.hypha.console.internal.access.PolicyUser;
import dev.hypha.console.internal.access.Reloaded;
import dev.hypha.console.internal.access.Secrets;
import dev.hypha.console.internal.access.Sites;
import dev.hypha.console.internal.batches.BatchPart;
import dev.hypha.console.internal.cluster.AllParts;
import dev.hypha.console.internal.http.ConsoleHandler;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.User;
import dev.hypha.security.Permission;
import dev.hypha.security.internal.ChangingKey;
import dev.hypha.security.internal.HttpsSetup;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemKeys;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.spi.internal.ConsoleAddress;
import dev.hypha.spi.internal.Services;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The settings of a [Console]. Not thread-safe.
public final class ConsoleBuilder {
    private static final int BACKLOG = 128;
    private static final Policy EVERYTHING = Policy.builder()
            .allow("no-policy", rule -> rule.principals("*").functions("*").permissions(Permission.values()))
            .build();

    private final ClusterRuntime runtime;
    private final List<URI> urls = new ArrayList<>();
    private final Map<String, String> tokens = new HashMap<>();
    private final List<ConsolePart.Provider> parts = new ArrayList<>(Services.load(ConsolePart.Provider.class));
    private InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Console.DEFAULT_PORT);
    private Supplier<Map<String, String>> tokenFile = Map::of;
    private Optional<Supplier<Policy>> policy = Optional.empty();
    private Optional<Supplier<ChangingKey.Pair>> key = Optional.empty();
    private Optional<String> proxyHeader = Optional.empty();
    private Set<InetAddress> proxies = Set.of();
    private Supplier<List<ClusterRuntime>> callers = List::of;
    private boolean insecure;

    ConsoleBuilder(ClusterRuntime runtime) {
        this.runtime = runtime;
        parts.addFirst((client, _) -> new BatchPart(client));
    }

    /// Sets where the console listens.
    ///
    /// @param where loopback and [Console#DEFAULT_PORT] by default; port 0 takes any free one
    /// @return this
    public ConsoleBuilder listen(InetSocketAddress where) {
        address = where;
        return this;
    }

    /// Adds an address under which users reach the console. Requests for other host names are refused.
    ///
    /// @param url such as `https://tools.example.org/ops/hypha/`
    /// @return this
    public ConsoleBuilder url(URI url) {
        ConsoleAddress.check(url);
        urls.add(url);
        return this;
    }

    /// Accepts a token.
    ///
    /// @param user its holder, whom the policy knows as `spiffe://CLUSTER/client/USER`
    /// @param token a secret such as that of [Tokens#random]
    /// @return this
    public ConsoleBuilder token(String user, String token) {
        tokens.put(Secrets.hash(token), Tokens.checked(user));
        return this;
    }

    /// Accepts the tokens of a file, and follows its changes. While the file is invalid, none of them is accepted.
    ///
    /// @param file as [Tokens#add] writes it
    /// @return this
    /// @throws IllegalArgumentException if it cannot be read now
    public ConsoleBuilder tokens(Path file) {
        tokenFile = new Reloaded<>(() -> Tokens.read(file), _ -> Map.of());
        return this;
    }

    /// Trusts a proxy to authenticate users. Every process at its addresses can then act as any user.
    ///
    /// @param header the header in which the proxy names the user, such as `X-Forwarded-User`
    /// @param addresses the addresses from which the proxy connects
    /// @return this
    public ConsoleBuilder proxy(String header, Collection<InetAddress> addresses) {
        proxyHeader = Optional.of(header.strip());
        proxies = Set.copyOf(addresses);
        return this;
    }

    /// Sets the rights of users. A cluster with certificates needs this; in others, users may do everything by default.
    ///
    /// @param current returns the policy in force; called for each request
    /// @return this
    public ConsoleBuilder policy(Supplier<Policy> current) {
        policy = Optional.of(current);
        return this;
    }

    /// Serves HTTPS, and follows changes of the files. Users can then authenticate with certificates of the cluster.
    ///
    /// @param certificate the server's certificate in PEM, from any authority, followed by intermediate ones
    /// @param privateKey its key in PEM, not encrypted
    /// @return this
    /// @throws dev.hypha.security.SecurityRefusal if the files cannot be used now
    public ConsoleBuilder https(Path certificate, Path privateKey) {
        key = Optional.of(new Reloaded<>(() -> read(certificate, privateKey), last -> last));
        return this;
    }

    private static ChangingKey.Pair read(Path certificate, Path privateKey) {
        ChangingKey.Pair pair =
                new ChangingKey.Pair(PemKeys.read(privateKey, Passphrase.NONE), Pem.certificates(certificate));
        PemKeys.checkPair(pair.key(), pair.chain().getFirst(), privateKey.toString());
        return pair;
    }

    /// Allows plain HTTP beyond loopback, where others on the network can read tokens.
    ///
    /// @return this
    public ConsoleBuilder insecure() {
        insecure = true;
        return this;
    }

    /// Names further runtimes of this JVM whose failed calls the console lists. A client cannot be asked over the
    /// network, and only it knows that a call of its own is lost, or has had its last attempt.
    ///
    /// @param current returns them, also closed ones; called for each request, on any thread
    /// @return this
    public ConsoleBuilder callers(Supplier<List<ClusterRuntime>> current) {
        callers = current;
        return this;
    }

    /// Adds a part to those on the class path.
    ///
    /// @param part creates it
    /// @return this
    public ConsoleBuilder part(ConsolePart.Provider part) {
        parts.add(part);
        return this;
    }

    /// Starts the console.
    ///
    /// @return the running console
    /// @throws IllegalArgumentException `HYP-API-009` if the settings are unsafe
    /// @throws UncheckedIOException `HYP-API-009` if the address cannot be bound
    public Console start() {
        check();
        HttpServer server = bind();
        @Nullable AllParts all = null;
        try {
            all = AllParts.open(runtime, callers, parts);
            return new Console(server, new ConsoleHandler(new Sites(urls), users(), all.routes(), all.pages()), all);
        } catch (RuntimeException e) {
            server.stop(0);
            if (all != null) {
                all.close();
            }
            throw e;
        }
    }

    private void check() {
        if (address.isUnresolved()) {
            throw new IllegalArgumentException(
                    "HYP-API-009 the host '" + address.getHostString() + "' is unknown; check --listen");
        }
        if (key.isEmpty() && !insecure && !address.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("HYP-API-009 tokens would reach " + address.getHostString()
                    + " unencrypted; set --https-certificate and --https-key, or allow it with --insecure-http");
        }
        if (policy.isEmpty() && runtime.security().encryption().isPresent()) {
            throw new IllegalArgumentException(
                    "HYP-API-009 the cluster has certificates, so the console needs the rights of users; give it the nodes' policy with --policy");
        }
    }

    private Function<HttpExchange, User> users() {
        Map<String, String> fixed = Map.copyOf(tokens);
        Supplier<Map<String, String>> filed = tokenFile;
        Supplier<Policy> rights = policy.orElse(() -> EVERYTHING);
        Authentication authentication = new Authentication(
                runtime,
                hash -> Optional.ofNullable(fixed.getOrDefault(hash, filed.get().get(hash))),
                proxyHeader,
                proxies);
        return exchange -> new PolicyUser(authentication.of(exchange), rights.get(), runtime);
    }

    private HttpServer bind() {
        // Otherwise each answer waits 40 ms for an acknowledgement (JDK-6968351).
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
        try {
            if (key.isEmpty()) {
                return HttpServer.create(address, BACKLOG);
            }
            List<X509Certificate> authorities =
                    runtime.security() instanceof MutualTls tls ? List.copyOf(tls.roots()) : List.of();
            HttpsServer server = HttpsServer.create(address, BACKLOG);
            server.setHttpsConfigurator(new HttpsSetup(key.get(), authorities, new SecureRandom()));
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(ConsoleAddress.cannotListen(address, e), e);
        }
    }
}
