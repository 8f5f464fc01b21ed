package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.ObjectStoreException.Kind;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Puts the SDK's exceptions into words. It drops the texts of servers, some of which repeat the id of the key.
record Failures(S3Settings settings) {
    static final int MISSING = 404;
    static final int CONFLICT = 409;
    static final int OTHER_VERSION = 412;

    /// Whether an answer has a status that is about the object, and not about its bucket.
    static boolean has(SdkException failure, int status) {
        return failure instanceof S3Exception answer
                && answer.statusCode() == status
                && !codeOf(answer).equals("NoSuchBucket");
    }

    private static String codeOf(S3Exception answer) {
        return Optional.ofNullable(answer.awsErrorDetails())
                .map(details -> details.errorCode())
                .filter(code -> code.matches("[A-Za-z]{1,50}"))
                .orElse("");
    }

    /// @param action as in a policy, such as `GetObject`
    ObjectStoreException of(String action, ObjectPath path, Exception failure) {
        String what = action + " of " + path + " at " + settings.server() + " has failed";
        if (failure instanceof S3Exception answer) {
            String answered = (what + " with " + answer.statusCode() + " " + codeOf(answer)).strip() + "; ";
            return remedy(action, path, answer)
                    .map(remedy -> Kind.REFUSED.because(answered + remedy))
                    .orElseGet(
                            () -> Kind.UNAVAILABLE.because(answered + "see whether the store is overloaded or full"));
        }
        List<Throwable> causes = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .toList();
        String why = what + ": " + causes.getLast().getClass().getSimpleName() + " "
                + causes.getLast().getMessage();
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            return Kind.REFUSED.because(why + "; put the root of the server's certificate into s3.trust-file");
        }
        return Kind.UNAVAILABLE.because(
                why.contains("Unable to load credentials")
                        ? what
                                + ": the AWS SDK finds no keys; give the pod or machine a role, or set s3.keys-file instead of s3.find-role"
                        : why + "; see that the store runs, and that s3.endpoint is right");
    }

    /// Returns empty if the request may work later.
    private Optional<String> remedy(String action, ObjectPath path, S3Exception answer) {
        String keys = settings.path(S3Library.KEYS_FILE)
                .map(file -> "the keys in " + file)
                .orElse("the keys that s3.find-role has found");
        return switch (codeOf(answer)) {
            case "NoSuchBucket" -> Optional.of("create the bucket " + path.bucket() + ", or correct its name");
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "InvalidToken" -> Optional.of("correct " + keys);
            case "AuthorizationHeaderMalformed",
                    "PermanentRedirect",
                    "IllegalLocationConstraintException",
                    "InvalidRegion" -> Optional.of(region(answer));
            case "RequestTimeTooSkewed" -> Optional.of("set the clock of this machine");
            case "InvalidObjectState" ->
                Optional.of("restore the object from its archive, or leave it out with a pattern");
            case "ExpiredToken", "RequestTimeout" -> Optional.empty();
            default ->
                switch (answer.statusCode()) {
                    case 301, 307 -> Optional.of(region(answer));
                    case 401, 403 -> Optional.of("check " + keys + ", and allow them s3:" + action + " there");
                    case 400, 405, 501 ->
                        Optional.of(
                                "check s3.endpoint, s3.region and s3.path-style, and that the store has conditional writes");
                    default -> Optional.empty();
                };
        };
    }

    private String region(S3Exception answer) {
        return "s3.region is " + settings.text(S3Library.REGION) + "; set it to "
                + answer.awsErrorDetails()
                        .sdkHttpResponse()
                        .firstMatchingHeader("x-amz-bucket-region")
                        .filter(name -> name.matches("[a-z0-9-]{1,30}"))
                        .orElse("the region of the bucket");
    }
}
