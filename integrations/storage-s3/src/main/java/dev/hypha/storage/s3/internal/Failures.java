package dev.hypha.storage.s3.internal;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.spi.internal.ObjectStoreException;
import dev.hypha.spi.internal.ObjectStoreException.Kind;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Puts the SDK's exceptions into words. They never have a key, although some servers repeat it.
record Failures(S3Settings settings, AwsCredentialsProvider credentials) {
    private static final int REASON_MAX = 300;

    /// The codes of answers that may quote a request's keys, which may have been replaced since.
    private static final Pattern ABOUT_KEYS =
            Pattern.compile(".*(AccessKey|Signature|Token|Authorization|Credential).*");

    private static final Pattern PERMISSION = Pattern.compile("\\b(kms|s3):[A-Z]\\w+");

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
            String answered =
                    (what + " with " + answer.statusCode() + " " + codeOf(answer)).strip() + details(answer) + "; ";
            if (codeOf(answer).equals("InvalidObjectState")) {
                return Kind.ARCHIVED.because(
                        answered + "restore the object from its archive, or leave it out with a pattern");
            } else if (codeOf(answer).equals("ExpiredToken")) {
                return Kind.UNAVAILABLE.because(answered + "renew " + keys());
            }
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

    /// The store's own words, and the id by which its operator finds the request.
    private String details(S3Exception answer) {
        String id = Objects.toString(answer.requestId(), "");
        String all = Stream.of(reason(answer), id.matches("[\\w-]{1,80}") ? "request " + id : "")
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(", "));
        return all.isEmpty() ? "" : " (" + all + ")";
    }

    private String reason(S3Exception answer) {
        if (codeOf(answer).isEmpty() || ABOUT_KEYS.matcher(codeOf(answer)).matches()) {
            return "";
        }
        AwsCredentials used;
        try {
            used = credentials.resolveCredentials();
        } catch (SdkException e) {
            return ""; // what must be hidden is not known
        }
        String text = Objects.toString(answer.awsErrorDetails().errorMessage(), "");
        text = (used instanceof AwsSessionCredentials session ? text.replace(session.sessionToken(), "***") : text)
                .replace(used.secretAccessKey(), "***")
                .replace(used.accessKeyId(), "***")
                .replaceAll("\\bA[KS]IA[A-Z0-9]{12,}", "***")
                .replaceAll("[\\s\\p{Cc}]+", " ")
                .strip();
        return text.length() > REASON_MAX ? text.substring(0, REASON_MAX) + "..." : text;
    }

    private String keys() {
        return settings.path(S3Library.KEYS_FILE)
                .map(file -> "the keys in " + file)
                .orElse("the keys that s3.find-role has found");
    }

    /// Returns empty if the request may work later.
    private Optional<String> remedy(String action, ObjectPath path, S3Exception answer) {

        return switch (codeOf(answer)) {
            case "NoSuchBucket" -> Optional.of("create the bucket " + path.bucket() + ", or correct its name");
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "InvalidToken" -> Optional.of("correct " + keys());
            case "AuthorizationHeaderMalformed",
                    "PermanentRedirect",
                    "IllegalLocationConstraintException",
                    "InvalidRegion" -> Optional.of(region(answer));
            case "RequestTimeTooSkewed" -> Optional.of("set the clock of this machine");
            case "RequestTimeout" -> Optional.empty();
            default ->
                switch (answer.statusCode()) {
                    case 301, 307 -> Optional.of(region(answer));
                    case 401, 403 ->
                        Optional.of("check " + keys() + ", and allow them "
                                + PERMISSION
                                        .matcher(reason(answer))
                                        .results()
                                        .map(MatchResult::group)
                                        .findFirst()
                                        .orElse("s3:" + action + " there"));
                    case 400, 405, 501 ->
                        Optional.of(
                                (reason(answer).isEmpty() ? "" : "if that does not name the cause, ")
                                        + "check s3.endpoint, s3.region and s3.path-style, and that the store has conditional writes");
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
