package dev.hypha.stream;

import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.simulation.MemorySink;
import dev.hypha.stream.spi.TransactionalSink;
import java.util.List;

class MemorySinkTest extends TransactionalSinkContract {
    private final MemorySink sink = new MemorySink();

    @Override
    protected TransactionalSink<View> sink() {
        return Erasure.of(sink);
    }

    @Override
    protected List<View> visible() {
        return Erasure.of(sink.received());
    }
}
