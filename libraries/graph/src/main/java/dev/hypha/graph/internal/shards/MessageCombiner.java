package dev.hypha.graph.internal.shards;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.ValueType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies a program's combiner to copies of messages. Many receivers share one message, and a combiner may change its
/// arguments. Used by one thread.
///
/// Both arguments are copied each time: a combiner that has changed nothing so far may change either in its next call.
final class MessageCombiner<M> {
    private static final Set<Class<?>> IMMUTABLE = Set.of(
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            String.class,
            BigDecimal.class,
            BigInteger.class);

    private final BinaryOperator<M> combiner;
    private final ValueType<M> type;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final ColumnWriter writer = access().writer(this::keep);
    private final ColumnReader reader = access().reader(this::give);
    private ByteBuffer unread = ByteBuffer.allocate(0);

    // The classes of the last message that needed no copy, and of the last that did.
    private @Nullable Class<?> immutable;
    private @Nullable Class<?> mutable;

    /// For the classes of which the type has copied a message whole. What a type leaves out may be large and shared.
    private final Map<Class<?>, Optional<FlatCopier>> copiers = new HashMap<>();

    /// A program that never leaves its process may have a type that cannot write or read.
    private boolean isTypeUsable = true;

    MessageCombiner(BinaryOperator<M> combiner, ValueType<M> type) {
        this.combiner = combiner;
        this.type = type;
    }

    /// Both arguments must be copies, or results of this method.
    M combine(M first, M second) {
        return combiner.apply(first, second);
    }

    @SuppressWarnings("unchecked") // a clone has the class of its original
    M copyOf(M message) {
        Class<?> kind = message.getClass();
        if (kind == immutable || (kind != mutable && isImmutable(kind))) {
            immutable = kind;
            return message;
        }
        mutable = kind;
        if (FlatCopier.isPrimitiveArray(kind)) {
            return (M) FlatCopier.copyOfPrimitives(message);
        }
        Optional<FlatCopier> flat = copiers.getOrDefault(kind, Optional.empty());
        Object copy = flat.isPresent() ? flat.get().copyOf(message) : null;
        return copy != null ? (M) copy : copyByType(message);
    }

    private M copyByType(M message) {
        M copy = isTypeUsable ? readBack(message) : null;
        isTypeUsable = copy != null;
        // A type may round or leave out what a message has, and within one process a message keeps that.
        if (copy == null || CopyCheck.differs(message, copy)) {
            return message;
        }
        copiers.computeIfAbsent(message.getClass(), FlatCopier::of);
        return copy;
    }

    private static boolean isImmutable(Class<?> kind) {
        return isSimple(kind)
                || (kind.isRecord()
                        && Stream.of(kind.getRecordComponents()).allMatch(each -> isSimple(each.getType())));
    }

    static boolean isSimple(Class<?> kind) {
        return kind.isPrimitive() || Enum.class.isAssignableFrom(kind) || IMMUTABLE.contains(kind);
    }

    private @Nullable M readBack(M message) {
        try {
            written.reset();
            type.write(message, writer);
            access().flush(writer);
            unread = ByteBuffer.wrap(written.toByteArray());
            return written.size() == 0 ? null : type.read(reader);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } catch (IOException | RuntimeException e) {
            return null;
        }
    }

    private void keep(ByteBuffer batch) {
        written.write(batch.array(), batch.arrayOffset() + batch.position(), batch.remaining());
        batch.position(batch.limit());
    }

    private int give(ByteBuffer target) {
        int count = Math.min(target.remaining(), unread.remaining());
        target.put(unread.array(), unread.position(), count);
        unread.position(unread.position() + count);
        return count == 0 ? -1 : count;
    }
}
