package dev.hypha.graph.internal.shards;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.ColumnReader;
import dev.hypha.graph.ColumnWriter;
import dev.hypha.graph.ValueType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies a program's combiner to copies of messages. Many receivers share one message, and a combiner may change its
/// arguments. Used by one thread.
final class MessageCombiner<M> {
    private static final Set<Class<?>> IMMUTABLE = Set.of(String.class, BigDecimal.class, BigInteger.class);

    private final BinaryOperator<M> combiner;
    private final ValueType<M> type;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final ColumnWriter writer = access().writer(this::keep);
    private final ColumnReader reader = access().reader(this::give);
    private ByteBuffer unread = ByteBuffer.allocate(0);

    // The classes of the last message that needed no copy, and of the last that did.
    private @Nullable Class<?> immutable;
    private @Nullable Class<?> mutable;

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

    M copyOf(M message) {
        Class<?> kind = message.getClass();
        if (kind == immutable || (kind != mutable && isImmutable(kind))) {
            immutable = kind;
            return message;
        }
        mutable = kind;
        if (type.equals(ValueType.LONGS)) { // another type may read an array back as the constant that it was
            return copyIfNumbers(message);
        }
        M copy = isTypeUsable ? readBack(message) : null;
        isTypeUsable = copy != null;
        // A type may round or leave out what a message has, and within one process a message keeps that.
        return copy == null || CopyCheck.differs(message, copy) ? copyIfNumbers(message) : copy;
    }

    @SuppressWarnings("unchecked") // a clone has the class of its original
    private M copyIfNumbers(M message) {
        Class<?> kind = message.getClass();
        if (!kind.isArray() || !kind.getComponentType().isPrimitive()) {
            return message;
        }
        int length = Array.getLength(message);
        Object numbers = Array.newInstance(kind.getComponentType(), length);
        System.arraycopy(message, 0, numbers, 0, length);
        return (M) numbers;
    }

    private static boolean isImmutable(Class<?> kind) {
        return isSimple(kind)
                || (kind.isRecord()
                        && Stream.of(kind.getRecordComponents()).allMatch(each -> isSimple(each.getType())));
    }

    static boolean isSimple(Class<?> kind) {
        return MethodType.methodType(kind).unwrap().returnType().isPrimitive()
                || Enum.class.isAssignableFrom(kind)
                || IMMUTABLE.contains(kind);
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
