package dev.hypha.ledger.hiero;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.security.tls.CredentialSource;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.PemFolder;
import dev.hypha.security.tls.TestAuthority;
import dev.hypha.security.tls.TlsOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The cluster of one member: its authority, and the policy of the member's node. The client `program` may do
/// everything, and `clerk` may not govern.
final class Organisation {
    private static final String POLICY = """
            rules:
              - {name: programs, effect: allow, principals: ["*/client/*"], functions: ["*"], permissions: [call, read-state]}
              - {name: board, effect: allow, principals: ["*/client/program"], permissions: [administer]}
            """;

    private final TestAuthority authority;
    private final Path folder;
    private final String name;
    private final String endpoint;

    Organisation(Path folder, String name, int port) {
        this.authority = TestAuthority.named("CA of " + name);
        this.folder = folder;
        this.name = name;
        this.endpoint = "tcp://127.0.0.1:" + port;
    }

    /// Writes the files of the member's node, and returns the one that names the others.
    Path nodeConfiguration() {
        try {
            PemFolder pem = new PemFolder(Files.createDirectories(folder));
            pem.write(authority.node(name, "ledger"));
            pem.trust(authority);
            Path policy = Files.writeString(
                    folder.resolve("policy.yaml"), POLICY.replace("\"*/", "\"spiffe://" + name + "/"));
            return Files.writeString(
                    folder.resolve("hypha.yaml"),
                    "listen: %s\nsecurity: {certificate: '%s', key: '%s', trust: '%s', policy: '%s'}\n"
                            .formatted(endpoint, pem.certificate(), pem.key(), pem.trust(), policy));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ClusterRuntime connect(String client) {
        return ClusterRuntime.builder()
                .client()
                .cluster(name)
                .node(client)
                .security(MutualTls.of(
                        CredentialSource.of(authority.client(name, client).trusting(authority)), TlsOptions.DEFAULTS))
                .peers(endpoint)
                .connectInBackground()
                .start();
    }
}
