package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.HttpClients;
import dev.hypha.spi.internal.Loopback;
import dev.hypha.spi.internal.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Makes the SDK's client. It names region and mode itself, because the SDK would ask a cloud's metadata service.
final class Clients {
    static final int ATTEMPTS = 6;

    /// Each object that a stream is reading has one.
    private static final int CONNECTIONS_MAX = 4096;

    private Clients() {}

    /// @throws IllegalArgumentException if the file of keys is of no use
    static AwsCredentialsProvider keys(S3Settings settings) {
        return settings.path(S3Library.KEYS_FILE)
                .<AwsCredentialsProvider>map(KeysFile::new)
                .orElseGet(() -> DefaultCredentialsProvider.builder().build());
    }

    /// @throws IllegalArgumentException if the file of trusted certificates is of no use
    static S3Client of(S3Settings settings, AwsCredentialsProvider keys) {
        BackoffStrategy pauses = BackoffStrategy.exponentialDelay(Duration.ofMillis(40), Duration.ofSeconds(1));
        S3ClientBuilder client = S3Client.builder()
                .defaultsMode(DefaultsMode.STANDARD)
                .region(Region.of(settings.text(S3Library.REGION)))
                .credentialsProvider(keys)
                .forcePathStyle(settings.hasPathStyle())
                // Other stores than Amazon's refuse the default checksums, and bodies in signed chunks.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .overrideConfiguration(all -> all.addExecutionInterceptor(RequestCounter.OF_PROCESS)
                        .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(ATTEMPTS)
                                .circuitBreakerEnabled(false)
                                .backoffStrategy(pauses)
                                .retryOnException(e ->
                                        e instanceof S3Exception answer && answer.statusCode() == Failures.CONFLICT)
                                .build()))
                .httpClientBuilder(http(settings));
        settings.endpoint().ifPresent(client::endpointOverride);
        return client.build();
    }

    private static Apache5HttpClient.Builder http(S3Settings settings) {
        Apache5HttpClient.Builder http = Apache5HttpClient.builder()
                .maxConnections(CONNECTIONS_MAX)
                .socketTimeout(settings.timeout())
                .expectContinueEnabled(false);
        settings.path(S3Library.TRUST_FILE)
                .map(Clients::trust)
                .ifPresent(trust -> http.tlsTrustManagersProvider(() -> trust));
        if (settings.endpoint().filter(uri -> Loopback.isHost(uri.getHost())).isPresent()) {
            http.proxyConfiguration(ProxyConfiguration.builder()
                    .useEnvironmentVariableValues(false)
                    .useSystemPropertyValues(false)
                    .build());
        }
        return http;
    }

    /// Leaves out all else, as the text goes to workers, and the file may also have a private key.
    static String certificatesIn(Path file) throws IOException {
        try {
            StringBuilder pem = new StringBuilder();
            var in = new ByteArrayInputStream(TextFiles.utf8(Files.readAllBytes(file)));
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                pem.append("-----BEGIN CERTIFICATE-----\n")
                        .append(Base64.getMimeEncoder().encodeToString(each.getEncoded()))
                        .append("\n-----END CERTIFICATE-----\n");
            }
            return pem.toString();
        } catch (CertificateException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static TrustManager[] trust(Path file) {
        try {
            var roots = HttpClients.certificatesIn(certificatesIn(file));
            if (roots.isEmpty()) {
                throw new CertificateException("it is empty");
            }
            return HttpClients.trust(roots);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("s3.trust-file " + file + " must have certificates in PEM: " + e, e);
        }
    }
}
