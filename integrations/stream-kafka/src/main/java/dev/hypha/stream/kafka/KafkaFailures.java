package dev.hypha.stream.kafka;

import dev.hypha.stream.StreamException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/// Separates the failures that end a job from those that pass.
final class KafkaFailures {
    private static final Pattern STATUS = Pattern.compile("response code:? (\\d{3})");
    private static final Pattern PASSING_STATUS = Pattern.compile("5..|408|429");

    private KafkaFailures() {}

    static StreamException fatal(String reasonAndRemedy) {
        return new StreamException(StreamException.Kind.FAILED, reasonAndRemedy + ", and resume the job");
    }

    /// Describes a failure that may pass.
    ///
    /// @throws StreamException if another attempt cannot help
    static IOException passing(Topic topic, Exception failure) {
        List<Throwable> causes = causes(failure);
        for (Throwable cause : causes) {
            Optional<String> remedy = remedy(cause);
            if (remedy.isPresent()) {
                String refusal = topic + " refuses the job: " + cause.getMessage() + "; " + remedy.get();
                if (cause instanceof AuthenticationException || cause instanceof AuthorizationException) {
                    return new RefusedClientException(refusal);
                }
                throw fatal(refusal);
            }
        }
        String reason = switch (causes.getLast()) {
            case UnknownTopicOrPartitionException _ -> " does not exist; create it";
            case TimeoutException _ -> " does not answer; check the brokers, their addresses and security.protocol";
            case Throwable _
            when isAbort(failure) ->
                " has aborted a transaction; if that keeps happening, raise the property transaction.timeout.ms";
            case Throwable other -> " is not available: " + other.getMessage();
        };
        return new IOException(topic + reason, failure);
    }

    /// Whether the brokers have ended the producer's transaction.
    static boolean isAbort(Exception failure) {
        Throwable root = causes(failure).getLast();
        return root instanceof ProducerFencedException
                || root instanceof InvalidProducerEpochException
                || root instanceof InvalidTxnStateException;
    }

    /// Why the brokers or the client refuse a record, if the failure is one that a record can cause.
    static Optional<String> ofRecord(Exception failure) {
        return failure instanceof RecordTooLargeException
                        || failure instanceof InvalidRecordException
                        || failure instanceof InvalidTimestampException
                ? remedy(failure)
                        .map(remedy -> String.valueOf(failure.getMessage()).replaceFirst("\\.$", "") + "; " + remedy)
                : Optional.empty();
    }

    private static Optional<String> remedy(Throwable cause) {
        return switch (cause) {
            case AuthenticationException _ -> Optional.of("correct the credentials or the certificates");
            case TransactionalIdAuthorizationException _ ->
                Optional.of("grant Write and Describe for the transactional ids that begin with 'hypha.'");
            case AuthorizationException _ ->
                Optional.of(
                        "grant Describe and Read for a source's topic, Describe and Write for a sink's, and those three with DescribeConfigs for the markers'");
            case RecordTooLargeException _, RecordBatchTooLargeException _ -> Optional.of(TopicLimits.FOR_SIZE);
            case InvalidRecordException _ -> Optional.of("give the sink a key if the topic is compacted");
            case InvalidTimestampException _ -> Optional.of(TopicLimits.FOR_TIMESTAMP);
            case InvalidTopicException _, PolicyViolationException _ -> Optional.of("use another topic");
            case UnsupportedVersionException _ -> Optional.of("upgrade the brokers");
            case KafkaException _
            when String.valueOf(cause.getMessage()).contains("transaction.max.timeout.ms") ->
                Optional.of("lower the property transaction.timeout.ms");
            default -> Optional.empty();
        };
    }

    /// A client that cannot be created has wrong properties, unless the names of its servers are unknown or its token
    /// service is down.
    static RuntimeException ofCreation(KafkaCluster cluster, KafkaException failure) {
        Throwable root = causes(failure).getLast();
        if (root instanceof InterruptedException
                || String.valueOf(root.getMessage()).contains("No resolvable bootstrap")) {
            return failure;
        }
        // The login keeps the cause of its failure only as text, of which nothing but the status is safe to show.
        String told = causes(failure).toString();
        if (told.contains("HttpJwtRetriever")) {
            Matcher status = STATUS.matcher(told);
            boolean hasStatus = status.find();
            String reason = "its token service "
                    + (hasStatus ? "answers with the status " + status.group(1) : "does not answer");
            return hasStatus && !PASSING_STATUS.matcher(status.group(1)).matches()
                    ? fatal("the client of " + cluster + " cannot start: " + reason
                            + "; correct the client's id, its secret or the service's address")
                    : new KafkaException(reason);
        }
        // The errors of a login configuration quote parts of it.
        boolean isLogin = Stream.of(root.getStackTrace())
                .anyMatch(frame -> frame.getClassName().matches(".*\\.(Jaas\\w+|LoginContext)"));
        return fatal("the client of " + cluster + " cannot start: "
                + (isLogin
                        ? "the login with sasl.jaas.config has failed, which must have the form"
                                + " '<login module> required username=\"...\" password=\"...\";'"
                        : root.toString())
                + "; correct its properties");
    }

    private static List<Throwable> causes(Throwable failure) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable each = failure; each != null; each = each.getCause()) {
            causes.add(each);
        }
        return causes;
    }
}
