package dev.hypha.storage.s3.internal;

import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Arrays;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.utils.Md5Utils;

/// Makes the first bytes of an array the body of a request.
final class Bodies {
    /// Sockets have no timeout for writing, so a request gets the timeout once more for so many bytes.
    private static final int BYTES_PER_TIMEOUT = 16 << 20;

    private Bodies() {}

    static RequestBody of(byte[] bytes, int length) {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(bytes, 0, length), length, "application/octet-stream");
    }

    /// A bucket with Object Lock needs a checksum, and MD5 is the one that all stores know.
    static AwsRequestOverrideConfiguration options(S3Settings settings, byte[] bytes, int length) {
        Duration attempt = settings.timeout().multipliedBy(1 + length / BYTES_PER_TIMEOUT);
        return AwsRequestOverrideConfiguration.builder()
                .apiCallAttemptTimeout(attempt)
                .apiCallTimeout(attempt.multipliedBy(3))
                .putHeader(
                        "Content-MD5",
                        Md5Utils.md5AsBase64(length == bytes.length ? bytes : Arrays.copyOf(bytes, length)))
                .build();
    }
}
