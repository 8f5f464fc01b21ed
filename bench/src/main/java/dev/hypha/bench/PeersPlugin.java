package dev.hypha.bench;

import dev.hypha.DistributedRuntime;
import dev.hypha.bench.calls.CallSystem;
import dev.hypha.bench.calls.Payload;
import dev.hypha.bench.support.BenchFunctionsCalls;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.security.Authorizer;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.AuthorityOptions;
import dev.hypha.security.authority.CaDirectory;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.tls.CredentialSource;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TlsCredentials;
import dev.hypha.security.tls.TlsEngines;
import dev.hypha.security.tls.TlsOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Hypha's side of the comparison of systems that run functions in another JVM. A harness outside this repository can
/// find this class by name, and its methods by reflection.
///
/// Variants: none is TCP, `uds` a Unix socket, `inline` TCP with functions that run on the event loop, `uds-inline`
/// both, `tls` TCP with mutual TLS by the fastest available implementation, `tls-jdk` by the JDK's. `grace` and
/// `tls-grace` have a reconnect grace, and `tls-policy` a policy for two teams.
public final class PeersPlugin implements CallSystem {
    private static final List<String> VARIANTS =
            List.of("", "uds", "inline", "uds-inline", "tls", "tls-jdk", "grace", "tls-grace", "tls-policy");

    private static final String POLICY = """
            version: 2
            rules:
              - {name: other-team, effect: allow, principals: ["spiffe://bench/client/*"], functions: ["shop.*"]}
              - {name: no-refunds, effect: deny, principals: ["spiffe://bench/node/client"], functions: ["shop.Bank.*"]}
              - {name: signals, effect: allow, principals: ["*"], functions: ["*"], signals: ["*"], owners: [self]}
              - {name: calls, effect: allow, principals: ["spiffe://bench/node/client"], functions: ["dev.hypha.bench.*"]}
            """;

    private final boolean unix;
    private final boolean inline;
    private final boolean tls;
    private final boolean grace;
    private final boolean hasPolicy;
    private final TlsEngines engines;
    private @Nullable DistributedRuntime runtime;

    /// A system under test.
    ///
    /// @param variant one of the variants, empty for none
    public PeersPlugin(String variant) {
        if (!VARIANTS.contains(variant)) {
            throw new IllegalArgumentException("there is no variant '" + variant + "'; there are " + VARIANTS);
        }
        unix = variant.startsWith("uds");
        inline = variant.endsWith("inline");
        tls = variant.startsWith("tls");
        grace = variant.endsWith("grace");
        hasPolicy = variant.endsWith("policy");
        engines = variant.equals("tls-jdk") ? TlsEngines.jdk() : TlsEngines.best();
    }

    private String endpoint(int port, Path directory) {
        return unix ? "unix:" + directory.toAbsolutePath().resolve("out/" + port + ".sock") : "tcp://127.0.0.1:" + port;
    }

    /// Starts the node that runs the functions.
    ///
    /// @param port the port to listen at
    /// @param directory the directory for its files
    @Override
    public void serve(int port, Path directory) {
        ClusterRuntimeBuilder builder = builder("server", directory).listen(endpoint(port, directory));
        runtime = (hasPolicy ? builder.policy(policyIn(directory), PolicyAuthorizer.Mode.ENFORCE) : builder).start();
    }

    private static Path policyIn(Path directory) {
        try {
            return Files.writeString(directory.resolve("out/policy.yaml"), POLICY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Starts the node that makes the calls.
    ///
    /// @param port the port of the other node
    /// @param directory the directory with the other node's files
    @Override
    public void connect(int port, Path directory) {
        runtime = builder("client", directory)
                .client()
                .peers(endpoint(port, directory))
                .start();
    }

    private ClusterRuntimeBuilder builder(String name, Path directory) {
        ClusterRuntimeBuilder builder =
                ClusterRuntime.builder().cluster("bench").node(name).authorizer(Authorizer.ALLOW_ALL);
        if (grace) { // older releases, which also run this class, lack the method
            builder.reconnectGrace(Duration.ofMinutes(5));
        }
        return tls
                ? builder.security(MutualTls.of(
                        CredentialSource.of(credentials(name, directory)), TlsOptions.DEFAULTS.withEngines(engines)))
                : builder;
    }

    /// One JVM creates the authority, and the other one reads it.
    private static TlsCredentials credentials(String name, Path directory) {
        CaDirectory folder = CaDirectory.at(directory.toAbsolutePath().resolve("out/bench-ca"));
        CertificateAuthority authority = folder.exists()
                ? folder.open(Passphrase.NONE)
                : folder.init(AuthorityOptions.of("bench"), Passphrase.NONE);
        var issued = authority.issue(CertificateSpec.of(SpiffeId.node("bench", name)));
        return new TlsCredentials(issued.key(), issued.chain(), Set.of(authority.root()), List.of());
    }

    /// Adds two numbers on the other node.
    ///
    /// @param a a number
    /// @param b another number
    /// @return the sum
    @Override
    public CompletableFuture<Integer> add(int a, int b) {
        return started()
                .spawn(inline ? BenchFunctionsCalls.addInline(a, b) : BenchFunctionsCalls.add(a, b))
                .asStage()
                .toCompletableFuture();
    }

    /// Sends a record to the other node and back.
    ///
    /// @param id its id
    /// @param name its name
    /// @param body its body
    /// @return the record that came back
    @Override
    public CompletableFuture<Payload> echo(long id, String name, byte[] body) {
        Payload payload = new Payload(id, name, body);
        return started()
                .spawn(inline ? BenchFunctionsCalls.echoInline(payload) : BenchFunctionsCalls.echo(payload))
                .asStage()
                .toCompletableFuture();
    }

    /// Closes the node.
    public void close() {
        if (runtime != null) {
            runtime.close();
        }
    }

    private DistributedRuntime started() {
        if (runtime == null) {
            throw new IllegalStateException("call connect first");
        }
        return runtime;
    }
}
