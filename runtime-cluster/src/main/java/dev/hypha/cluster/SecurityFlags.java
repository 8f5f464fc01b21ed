package dev.hypha.cluster;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The command line flags for the certificate, key and trusted authorities of a node or client.
final class SecurityFlags {
    @Option(
            names = "--certificate",
            paramLabel = "FILE",
            description =
                    "The certificate in PEM, followed by intermediate ones. It contains the name and the cluster.")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "The certificate's private key in PEM.")
    private @Nullable Path key;

    @Option(
            names = "--key-passphrase-file",
            paramLabel = "FILE",
            description = "A file whose first line is the passphrase of the key.")
    private @Nullable Path passphrase;

    @Option(names = "--trust", paramLabel = "FILE", description = "The certificates of the trusted authorities in PEM.")
    private @Nullable Path trust;

    @Option(
            names = "--crl",
            paramLabel = "FILE",
            description = "The revocation lists of the trusted authorities in PEM.")
    private @Nullable Path revocations;

    /// Adds the given flags to the settings.
    void addTo(Settings settings) {
        add(settings, ConfigKey.CERTIFICATE, certificate, "--certificate");
        add(settings, ConfigKey.KEY, key, "--key");
        add(settings, ConfigKey.KEY_PASSPHRASE_FILE, passphrase, "--key-passphrase-file");
        add(settings, ConfigKey.TRUST, trust, "--trust");
        add(settings, ConfigKey.CRL, revocations, "--crl");
    }

    private static void add(Settings settings, ConfigKey key, @Nullable Path file, String flag) {
        if (file != null) {
            settings.put(key.text(), List.of(file.toString()), flag);
        }
    }
}
