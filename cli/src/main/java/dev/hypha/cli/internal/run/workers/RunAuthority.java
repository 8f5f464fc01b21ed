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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/// The certificate authority of one run. Its key is only in the memory of this JVM. Thread safe.
final class RunAuthority {
    /// Made on another thread while the program is read, because its classes take long to load.
    private final CompletableFuture<CertificateAuthority> made = CompletableFuture.supplyAsync(
            () -> CertificateAuthority.create(AuthorityOptions.of("run-"
                    + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()))),
            Thread.ofPlatform().daemon().name("hypha-run-authority")::start);

    synchronized TlsCredentials issue(SpiffeId.Role role, String name) {
        CertificateAuthority authority = made.join();
        Credentials issued = authority.issue(CertificateSpec.of(new SpiffeId(authority.cluster(), role, name))
                .withLifetime(CertificateSpec.LIFETIME_MAX));
        return new TlsCredentials(issued.key(), issued.chain(), Set.of(authority.root()), List.of());
    }
}
