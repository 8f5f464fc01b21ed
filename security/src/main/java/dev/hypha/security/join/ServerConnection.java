package dev.hypha.security.join;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.internal.Chains;
import dev.hypha.security.internal.Exchanges;
import dev.hypha.security.internal.OwnKey;
import dev.hypha.security.internal.PeerTrust;
import dev.hypha.security.internal.Spans;
import dev.hypha.security.internal.SubjectNames;
import dev.hypha.spi.internal.HttpClients;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/// Sends a request to an authority's server over TLS 1.3, after authenticating the server.
final class ServerConnection {
    /// The time from the first packet to the last byte of the answer.
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int ANSWER_BYTES_MAX = 1 << 20;
    private static final int OK = 200;
    private static final int CAUSES_MAX = 16;
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final Pattern HOST_AND_PORT =
            Pattern.compile("([A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}]):(\\d{1,5})");
    private static final Pattern REFUSAL = Pattern.compile("(HYP-SEC-\\d{3}) ([ -~]{1,1000})\\s*");

    private final String server;
    private final String cluster;
    private final Predicate<X509Certificate> trusted;
    private final InstantSource clock;
    private final Optional<MemberCredentials> member;
    private final Duration timeout;
    private final AtomicReference<List<X509Certificate>> authorities = new AtomicReference<>(List.of());
    private final AtomicReference<String> doubt = new AtomicReference<>("");

    private ServerConnection(
            String server,
            String cluster,
            Predicate<X509Certificate> trusted,
            InstantSource clock,
            Optional<MemberCredentials> member,
            Duration timeout) {
        checkAddress(server);
        this.server = server;
        this.cluster = cluster;
        this.trusted = trusted;
        this.clock = clock;
        this.member = member;
        this.timeout = timeout;
    }

    /// Checks that a text is `host:port`.
    static void checkAddress(String server) {
        if (!HOST_AND_PORT.matcher(server).matches()) {
            throw new SecurityRefusal(
                    "HYP-SEC-034",
                    "'" + server + "' is not the host:port of an authority's server, such as ca.example:7443");
        }
    }

    /// Creates a connection to the server of the authority that a token pins.
    static ServerConnection pinned(String server, JoinToken token, InstantSource clock, Duration timeout) {
        return new ServerConnection(server, token.id().cluster(), token::pins, clock, Optional.empty(), timeout);
    }

    /// Creates a connection to the server of an authority that a member trusts, with the member's certificate.
    static ServerConnection asMember(String server, MemberCredentials member, InstantSource clock, Duration timeout) {
        return new ServerConnection(
                server, member.id().cluster(), member.roots()::contains, clock, Optional.of(member), timeout);
    }

    /// The root of the server's certificate. Available after a request.
    X509Certificate root() {
        return authorities().getLast();
    }

    /// The authorities in the chain of the server's certificate, the root last. Available after a request.
    List<X509Certificate> authorities() {
        List<X509Certificate> seen = authorities.get();
        if (seen.isEmpty()) {
            throw new IllegalStateException("nothing was sent yet");
        }
        return seen;
    }

    byte[] post(String path, Optional<String> secret, byte[] body) throws InterruptedException {
        HttpRequest.Builder request = request(path)
                .header("Content-Type", "application/pkcs10")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        secret.ifPresent(text -> request.header("Authorization", "Bearer " + text));
        return send(request.build());
    }

    byte[] get(String path) throws InterruptedException {
        return send(request(path).GET().build());
    }

    private HttpRequest.Builder request(String path) {
        try {
            return HttpRequest.newBuilder(URI.create("https://" + server + path));
        } catch (IllegalArgumentException e) {
            throw new SecurityRefusal(
                    "HYP-SEC-034",
                    "the authority's server cannot be reached at '" + server + "', which is neither an IP address"
                            + " nor a valid host name, because host names only contain letters, digits and hyphens;"
                            + " rename the host, or use its IP address",
                    e);
        }
    }

    private byte[] send(HttpRequest request) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                HttpClient client = HttpClients.builder(CONNECT_TIMEOUT)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .executor(threads)
                        .sslContext(context())
                        .sslParameters(new SSLParameters(null, new String[] {"TLSv1.3"}))
                        .build()) {
            try {
                HttpResponse<byte[]> response = Exchanges.send(
                        client,
                        request,
                        HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), ANSWER_BYTES_MAX),
                        timeout);
                if (response.statusCode() != OK) {
                    throw refused(response.body());
                }
                return response.body();
            } finally {
                client.shutdownNow(); // otherwise close() would wait for the running request
            }
        } catch (ExecutionException e) {
            throw failed(e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            throw new SecurityRefusal(
                    "HYP-SEC-034",
                    "the authority's server at " + server + " did not complete its answer within " + Spans.text(timeout)
                            + "; check its log and the network",
                    e);
        }
    }

    /// Finds out which side refused the other. Once the server has been authenticated, a failure is about this
    /// side's certificate.
    private SecurityRefusal failed(Throwable thrown) {
        boolean sure = !authorities.get().isEmpty();
        boolean tls = Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .anyMatch(SSLException.class::isInstance);
        if (sure && member.isPresent() && (tls || !counts(member.get()))) {
            return new SecurityRefusal("HYP-SEC-036", notWelcome(member.get(), thrown), thrown);
        }
        if (tls && !sure) {
            return new SecurityRefusal("HYP-SEC-033", notSure(thrown), thrown);
        }
        return new SecurityRefusal(
                "HYP-SEC-034",
                "the authority's server at " + server + " does not answer ("
                        + thrown.getClass().getSimpleName()
                        + "); check the address, and that 'hypha ca serve' runs there",
                thrown);
    }

    private boolean counts(MemberCredentials credentials) {
        return Chains.isValid(credentials.chain().getFirst(), clock.instant());
    }

    private String notWelcome(MemberCredentials credentials, Throwable thrown) {
        X509Certificate own = credentials.chain().getFirst();
        return "the authority's server at " + server + " refuses the certificate of " + credentials.id() + ", which is"
                + " valid from " + own.getNotBefore().toInstant() + " to "
                + own.getNotAfter().toInstant() + " (" + thrown.getMessage() + "); "
                + (counts(credentials)
                        ? "it may be revoked, or issued by another authority: the server's log gives the reason"
                        : "it is " + clock.instant() + " now: join again with a token, or set the clock");
    }

    private String notSure(Throwable thrown) {
        String why = doubt.get().isEmpty() ? String.valueOf(thrown.getMessage()) : doubt.get();
        return "the program that answers at " + server + " is not the server of the authority of " + cluster
                + " (" + why
                + "); nothing secret was sent; check the address, and compare the fingerprint that 'hypha ca show'"
                + " prints there";
    }

    private SecurityRefusal refused(byte[] answer) {
        Matcher refusal = REFUSAL.matcher(new String(answer, StandardCharsets.UTF_8));
        if (refusal.matches()) {
            return new SecurityRefusal(
                    refusal.group(1), "(from the authority's server at " + server + ") " + refusal.group(2));
        }
        return new SecurityRefusal(
                "HYP-SEC-034",
                "the program that answers at " + server + " does not send valid answers; check the address and the"
                        + " server's version");
    }

    private SSLContext context() {
        KeyManager[] keys = member.map(own -> new KeyManager[] {new OwnKey(own.key(), own.chain())})
                .orElse(new KeyManager[0]);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, new TrustManager[] {new PeerTrust(this::check, this::check, List.of())}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    private void check(List<X509Certificate> chain) throws CertificateException {
        try {
            authorities.set(authoritiesOf(chain));
        } catch (CertificateException e) {
            doubt.set(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private List<X509Certificate> authoritiesOf(List<X509Certificate> chain) throws CertificateException {
        X509Certificate found = chain.stream()
                .filter(trusted)
                .findFirst()
                .orElseThrow(() -> new CertificateException("its root has the fingerprint "
                        + JoinToken.fingerprintText(chain.getLast()) + ", which is not the trusted one"));
        List<X509Certificate> path = chain.subList(0, chain.indexOf(found));
        try {
            Chains.verify(path, List.of(found), clock.instant());
        } catch (GeneralSecurityException e) {
            throw new CertificateException("its certificate is not valid: " + e.getMessage(), e);
        }
        X509Certificate own = chain.getFirst();
        List<String> purposes = own.getExtendedKeyUsage();
        if (purposes == null
                || !purposes.contains(SERVER_AUTH)
                || !uris(own).equals(List.of(JoinClient.serverUri(cluster)))) {
            throw new CertificateException("its certificate is not that of an authority's server");
        }
        return List.copyOf(chain.subList(1, path.size() + 1));
    }

    private static List<String> uris(X509Certificate certificate) throws CertificateException {
        try {
            return SubjectNames.uris(certificate);
        } catch (IllegalArgumentException e) {
            throw new CertificateException("its names cannot be read", e);
        }
    }
}
