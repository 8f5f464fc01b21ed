package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.support.Lifetime;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.CertificateSpec;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for the contents of a certificate.
final class CertificateOptions {
    @Option(names = "--client", description = "Make a client's certificate. A client makes calls but runs none.")
    private boolean client;

    @Option(
            names = "--dns",
            paramLabel = "NAME",
            description = "A DNS name for other software to check; repeat for more. Hypha checks only the identity.")
    private List<String> dns = List.of();

    @Option(
            names = "--ip",
            paramLabel = "ADDRESS",
            description = "An IP address for other software to check;" + " repeat for more.")
    private List<String> ips = List.of();

    @Option(
            names = "--label",
            paramLabel = "KEY=VALUE",
            description = "A label that the authority certifies. Its key begins with node.hypha.dev/. Repeat for more.")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--lifetime",
            paramLabel = "TIME",
            converter = Lifetime.class,
            description = "How long the certificate is valid from now on, such as 30d, 12h or 90m.")
    private @Nullable Duration lifetime;

    boolean client() {
        return client;
    }

    CertificateSpec spec(SpiffeId id, Duration lifetimeDefault) {
        return CertificateSpec.of(id)
                .withDns(dns)
                .withIps(ips)
                .withLabels(labels)
                .withLifetime(lifetime == null ? lifetimeDefault : lifetime);
    }
}
