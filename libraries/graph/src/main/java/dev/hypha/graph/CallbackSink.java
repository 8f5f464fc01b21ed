package dev.hypha.graph;

import java.util.Optional;
import java.util.function.BiConsumer;

/// Passes results to functions of this process.
record CallbackSink(GraphSink.Results byNumber, Optional<BiConsumer<String, Object>> byText) implements GraphSink {
    @Override
    public boolean takesTextIds() {
        return byText.isPresent();
    }

    @Override
    public Writer open(Part part) {
        return new Writer() {
            @Override
            public void write(long vertex, Object value) {
                byNumber.accept(vertex, value);
            }

            @Override
            public void write(String vertex, Object value) {
                byText.orElseThrow().accept(vertex, value);
            }

            @Override
            public void complete() {}

            @Override
            public void close() {}
        };
    }
}
