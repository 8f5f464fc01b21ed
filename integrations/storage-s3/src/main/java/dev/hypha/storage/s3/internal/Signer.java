package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStore;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.presigner.PresignedRequest;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/// Signs addresses, with which a worker needs neither keys nor the SDK. Thread safe.
final class Signer {
    /// A store checks it when a request begins, so a transfer may take longer.
    private static final Duration VALIDITY = Duration.ofMinutes(15);

    private final S3Presigner presigner;

    Signer(S3Settings settings, AwsCredentialsProvider keys) {
        S3Presigner.Builder builder = S3Presigner.builder()
                .region(Region.of(settings.text(S3Library.REGION)))
                .credentialsProvider(keys)
                .serviceConfiguration(S3Configuration.builder()
                        .pathStyleAccessEnabled(settings.hasPathStyle())
                        .build());
        settings.endpoint().ifPresent(builder::endpointOverride);
        presigner = builder.build();
    }

    URI get(ObjectPath path) {
        return addressOf(presigner.presignGetObject(signing -> signing.signatureDuration(VALIDITY)
                .getObjectRequest(it -> it.bucket(path.bucket()).key(path.key()))));
    }

    URI put(ObjectPath path) {
        return addressOf(presigner.presignPutObject(signing -> signing.signatureDuration(VALIDITY)
                .putObjectRequest(it -> it.bucket(path.bucket()).key(path.key()))));
    }

    URI put(ObjectStore.Upload upload, int part) {
        ObjectPath path = upload.path();
        return addressOf(presigner.presignUploadPart(signing -> signing.signatureDuration(VALIDITY)
                .uploadPartRequest(it -> it.bucket(path.bucket())
                        .key(path.key())
                        .uploadId(upload.id())
                        .partNumber(part))));
    }

    private static URI addressOf(PresignedRequest request) {
        return request.httpRequest().getUri();
    }
}
