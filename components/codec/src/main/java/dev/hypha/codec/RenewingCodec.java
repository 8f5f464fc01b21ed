package dev.hypha.codec;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Replaces its codec when that has read as many versions of a type as it may. Thread safe.
final class RenewingCodec implements ValueCodec {
    private final Supplier<ValueCodec> fresh;
    private volatile ValueCodec current;

    RenewingCodec(ValueCodec first, Supplier<ValueCodec> fresh) {
        this.current = first;
        this.fresh = fresh;
    }

    @Override
    public @Nullable Object read(WireReader in) {
        ValueCodec used = current;
        try {
            return used.read(in);
        } catch (WireException e) {
            if (!WireErrors.isTooManyVersions(e)) {
                throw e;
            }
            return after(used).read(in); // a failed read leaves the position
        }
    }

    private synchronized ValueCodec after(ValueCodec full) {
        if (current.equals(full)) {
            current = fresh.get();
        }
        return current;
    }

    @Override
    public void write(@Nullable Object value, WireWriter out) {
        current.write(value, out);
    }

    @Override
    public ValueCodec forStore(BiConsumer<Class<?>, Set<String>> fields) {
        return current.forStore(fields);
    }

    @Override
    public boolean isReadyToWrite(Type declared) {
        return current.isReadyToWrite(declared);
    }

    @Override
    public boolean isReadyToRead(Type declared, WireReader in) {
        return current.isReadyToRead(declared, in);
    }

    @Override
    public void check(Object value, int bytesMax) {
        current.check(value, bytesMax);
    }

    @Override
    public void prepare(Type declared) {
        current.prepare(declared);
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return current.copy(value);
    }
}
