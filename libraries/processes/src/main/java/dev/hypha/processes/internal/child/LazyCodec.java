package dev.hypha.processes.internal.child;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A codec that is made on first use. Plain values need none, and it would double the time of a start. Thread safe.
final class LazyCodec<C extends ValueCodec> implements ValueCodec {
    private final Supplier<C> maker;
    private @Nullable C made;

    LazyCodec(Supplier<C> maker) {
        this.maker = maker;
    }

    synchronized C get() {
        if (made == null) {
            made = maker.get();
        }
        return made;
    }

    @Override
    public void write(@Nullable Object value, WireWriter out) {
        get().write(value, out);
    }

    @Override
    public @Nullable Object read(WireReader in) {
        return get().read(in);
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return get().copy(value);
    }

    @Override
    public void check(Object value, int bytesMax) {
        get().check(value, bytesMax);
    }
}
