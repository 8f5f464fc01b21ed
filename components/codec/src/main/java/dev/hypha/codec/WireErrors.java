package dev.hypha.codec;

import dev.hypha.spi.WireException;
import org.apache.fory.exception.ForyException;
import org.apache.fory.exception.InsecureException;
import org.jspecify.annotations.Nullable;

/// Converts all exceptions of reading and writing to a [WireException] with a stable code.
final class WireErrors {
    /// The maximum length to which a chain of causes is followed.
    static final int CAUSES_MAX = 16;

    private static final String MALFORMED = "HYP-WIRE-001 ";
    private static final String NOT_CATALOGUED = "HYP-WIRE-002 ";
    private static final String LIMIT = "HYP-WIRE-003 ";

    /// The part of Fory's messages that contains advice that does not apply here.
    private static final String FORY_ADVICE = "(, please check whether|\\.$|\\. If ).*";

    private final CodecLimits limits;

    WireErrors(CodecLimits limits) {
        this.limits = limits;
    }

    /// Whether a value was refused because of a type that is in no catalogue.
    static boolean isUnknownType(WireException refusal) {
        return String.valueOf(refusal.getMessage()).startsWith(NOT_CATALOGUED);
    }

    static WireException malformed(String what) {
        return new WireException(MALFORMED + what);
    }

    static WireException limit(String what, long value, String limit, long max) {
        return new WireException(LIMIT + what + " of " + value + " exceeds the limit " + limit + " = " + max);
    }

    WireException depth() {
        return depth(limits.depthMax());
    }

    static WireException depth(int depthMax) {
        return new WireException(LIMIT + "objects are nested deeper than the limit depthMax = " + depthMax
                + "; a value must be a tree, without cycles");
    }

    /// The exception for a failed write.
    WireException onWrite(@Nullable Object value, Throwable thrown) {
        return known(
                thrown,
                "cannot write a " + (value == null ? "null" : value.getClass().getTypeName()));
    }

    /// The exception for a failed read.
    ///
    /// @param versions a description of the types of which the writer has another version, or empty
    WireException onRead(Throwable thrown, String versions) {
        WireException refusal = known(thrown, "the bytes are no value of catalogued types");
        return versions.isEmpty() || !String.valueOf(refusal.getMessage()).startsWith(MALFORMED)
                ? refusal
                : new WireException(
                        MALFORMED + "a value cannot be read, as " + versions
                                + " (components may come and go, but must keep their types): " + rootOf(thrown),
                        thrown);
    }

    private WireException known(Throwable thrown, String otherwise) {
        @Nullable Throwable cause = thrown;
        for (int i = 0; cause != null && i < CAUSES_MAX; i++) {
            switch (cause) {
                case WireException refusal -> {
                    return refusal;
                }
                case StackOverflowError _ -> {
                    return depth();
                }
                case OutOfMemoryError error -> throw error;
                case InsecureException insecure -> {
                    return insecure(insecure);
                }
                case NullPointerException missing
                when isUnknownType(missing) -> {
                    return unknownType(thrown);
                }
                case AssertionError missing
                when isUnknownType(missing) -> {
                    return unknownType(thrown);
                }
                case ForyException versions
                when isVersionLimit(versions) -> {
                    return new WireException(
                            LIMIT + "a type has more versions on other nodes than the limit versionsMax = "
                                    + limits.versionsMax() + "; restart this node after a rolling upgrade",
                            versions);
                }
                default -> cause = cause.getCause();
            }
        }
        return new WireException(MALFORMED + otherwise + ": " + rootOf(thrown), thrown);
    }

    static boolean isTooManyVersions(WireException refusal) {
        return refusal.getCause() instanceof ForyException cause && isVersionLimit(cause);
    }

    private static WireException unknownType(Throwable thrown) {
        return new WireException(
                NOT_CATALOGUED
                        + "the bytes have a type id that is in no catalogue of this node; deploy the same functions"
                        + " on both nodes",
                thrown);
    }

    private static boolean isVersionLimit(ForyException thrown) {
        return String.valueOf(thrown.getMessage()).startsWith("Remote schema version limit");
    }

    /// Recognizes the exception that Fory's resolver throws for an unknown id, because it does not check the
    /// missing entry. The virtual machine omits the frames if this happens often.
    private static boolean isUnknownType(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        for (int i = 0; i < Math.min(frames.length, 3); i++) {
            if (frames[i].getClassName().startsWith("org.apache.fory.resolver.")) {
                return true;
            }
        }
        return frames.length == 0;
    }

    private WireException insecure(InsecureException thrown) {
        String message = String.valueOf(thrown.getMessage());
        if (message.startsWith("Read depth")) {
            return depth();
        }
        if (message.contains("maxGraphMemoryBytes")) {
            return new WireException(
                    LIMIT + "the objects take more memory than the limit graphBytesMax = " + limits.graphBytesMax(),
                    thrown);
        }
        if (message.contains("maxUnbackedContainerItems")) {
            return new WireException(
                    LIMIT + "there are more elements without bytes than the limit emptyItemsMax = "
                            + limits.emptyItemsMax(),
                    thrown);
        }
        return new WireException(
                NOT_CATALOGUED + message.lines().findFirst().orElse("").replaceFirst(FORY_ADVICE, "")
                        + "; only types of catalogues cross machines, and both nodes need them",
                thrown);
    }

    private static String rootOf(Throwable thrown) {
        Throwable root = thrown;
        for (int i = 0; i < CAUSES_MAX; i++) {
            @Nullable Throwable cause = root.getCause();
            if (cause == null) {
                break;
            }
            root = cause;
        }
        String message = root.getMessage();
        return message == null
                ? root.getClass().getSimpleName()
                : message.lines().findFirst().orElse("");
    }
}
