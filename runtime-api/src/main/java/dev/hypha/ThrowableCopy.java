package dev.hypha;

import dev.hypha.spi.ValueCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Copies one throwable, with its causes and suppressed ones, into [ThrowableData] of a limited size.
///
/// Throwables form a graph: a suppressed one often has the main one as its cause. Each is copied once, and stands as a
/// headline wherever it appears again. Their methods are the program's code, and may throw anything.
final class ThrowableCopy {
    /// As many as an OUTCOME frame can carry.
    private static final int THROWABLES_MAX = 256;

    private static final int MESSAGE_CHARS_MAX = 64 * 1024;
    /// When the messages have this length together, further ones are cut to [#SHORT_CHARS_MAX].
    private static final int ALL_CHARS_MAX = 256 * 1024;

    private static final int SHORT_CHARS_MAX = 1_000;
    private static final int SUPERCLASSES_MAX = 64;
    /// `getCause` may make up a new cause each time.
    private static final int CAUSES_READ_MAX = 10_000;

    private final Set<Throwable> copied = Collections.newSetFromMap(new IdentityHashMap<>());
    private final @Nullable ValueCodec codec;
    private int throwablesLeft = THROWABLES_MAX;
    private int charsLeft = ALL_CHARS_MAX;

    private ThrowableCopy(@Nullable ValueCodec codec) {
        this.codec = codec;
    }

    static ThrowableData of(Throwable thrown, @Nullable ValueCodec codec) {
        return new ThrowableCopy(codec).copy(thrown, 0);
    }

    /// Copies a chain of causes. They come before all suppressed throwables, because they matter more.
    private ThrowableData copy(Throwable first, int depth) {
        List<Throwable> chain = chain(first);
        throwablesLeft -= chain.size();
        List<Boolean> isNew = chain.stream().map(copied::add).toList();
        List<String> messages = chain.stream().map(this::message).toList();
        Optional<ThrowableData> cause = Optional.empty();
        for (int i = chain.size() - 1; i >= 0; i--) {
            Throwable each = chain.get(i);
            cause = Optional.of(new ThrowableData(
                    each instanceof RemoteCause remote
                            ? remote.data().type()
                            : each.getClass().getName(),
                    messages.get(i),
                    frames(each, isNew.get(i), depth == 0 && i == 0),
                    cause,
                    isNew.get(i) ? suppressed(each, depth) : List.of()));
        }
        return cause.orElseThrow();
    }

    /// The throwable and its causes, up to one that appears again. Of a long chain both ends are kept: the outer one
    /// says what has failed, and the inner one why.
    private List<Throwable> chain(Throwable first) {
        List<Throwable> chain = new ArrayList<>();
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (@Nullable Throwable each = first; each != null && chain.size() < CAUSES_READ_MAX; each = causeOf(each)) {
            chain.add(each);
            if (!seen.add(each) || copied.contains(each)) {
                break;
            }
        }
        int kept = ThrowableData.CAUSE_DEPTH_MAX;
        if (chain.size() > 2 * kept + 1) {
            chain.subList(kept + 1, chain.size() - kept).clear();
        }
        return chain.subList(0, Math.min(chain.size(), throwablesLeft));
    }

    private List<ThrowableData> suppressed(Throwable thrown, int depth) {
        List<ThrowableData> all = new ArrayList<>();
        for (Throwable each : thrown.getSuppressed()) {
            if (throwablesLeft == 0 || depth >= ThrowableData.CAUSE_DEPTH_MAX) {
                break;
            }
            all.add(copy(each, depth + 1));
        }
        return all;
    }

    private static @Nullable Throwable causeOf(Throwable thrown) {
        try {
            return thrown.getCause();
        } catch (Throwable e) {
            return null;
        }
    }

    private String message(Throwable thrown) {
        String message;
        try {
            message = Objects.requireNonNullElse(thrown.getMessage(), "");
        } catch (Throwable e) {
            return "(its getMessage threw " + e.getClass().getName() + ")";
        }
        String kept = cut(message, Math.clamp(charsLeft, SHORT_CHARS_MAX, MESSAGE_CHARS_MAX));
        charsLeft -= kept.length();
        return kept;
    }

    static String cut(String text, int charsMax) {
        if (text.length() <= charsMax) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(charsMax - 1)) ? charsMax - 1 : charsMax)
                + "... (cut)";
    }

    private List<StackTraceElement> frames(Throwable thrown, boolean withStack, boolean withState) {
        if (thrown instanceof RemoteCause remote) {
            return remote.data().frames();
        }
        return new NotedFrames(
                withStack ? stackOf(thrown) : List.of(),
                superclassesOf(thrown),
                isGivenUp(thrown),
                withState && !(thrown instanceof CallFailedException) ? ThrowableState.of(thrown, codec) : Map.of(),
                null);
    }

    private static boolean isGivenUp(Throwable thrown) {
        return thrown instanceof CallFailedException failed
                ? failed.isGivenUp()
                : Stream.of(thrown.getSuppressed())
                        .anyMatch(each -> each instanceof OwnExceptions.FailedCall call && call.givenUp);
    }

    private static List<StackTraceElement> stackOf(Throwable thrown) {
        try {
            StackTraceElement[] stack = thrown.getStackTrace();
            return List.of(Arrays.copyOf(stack, Math.min(stack.length, ThrowableData.FRAMES_MAX)));
        } catch (Throwable e) {
            return List.of();
        }
    }

    private static List<String> superclassesOf(Throwable thrown) {
        List<String> names = new ArrayList<>();
        for (@Nullable Class<?> each = thrown.getClass().getSuperclass();
                each != null && each != Object.class && names.size() < SUPERCLASSES_MAX;
                each = each.getSuperclass()) {
            names.add(each.getName());
        }
        return names;
    }
}
