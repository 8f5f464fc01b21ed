package dev.hypha.cli.internal.run.workers;

import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.AuthorityOptions;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.authority.Credentials;
import dev.hypha.security.tls.TlsCredentials;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// The certificate authority of one run. Its key is only in the memory of this JVM. Thread safe.
final class RunAuthority {
    /// Made on first use, while the JVMs of the workers start.
    private @Nullable CertificateAuthority authority;

    synchronized TlsCredentials issue(SpiffeId.Role role, String name) {
        if (authority == null) {
            authority = CertificateAuthority.create(AuthorityOptions.of("run-"
                    + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt())));
        }
        Credentials issued = authority.issue(CertificateSpec.of(new SpiffeId(authority.cluster(), role, name))
                .withLifetime(CertificateSpec.LIFETIME_MAX));
        return new TlsCredentials(issued.key(), issued.chain(), Set.of(authority.root()), List.of());
    }
}
