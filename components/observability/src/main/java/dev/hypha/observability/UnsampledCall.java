package dev.hypha.observability;

import dev.hypha.NodeId;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.TraceContext;
import java.util.Optional;

/// A call within a trace that is not sampled. Its attempts pass that trace on, and have no spans.
record UnsampledCall(TraceContext parent) implements CallListener {
    @Override
    public Optional<TraceContext> placed(NodeId where, int attempt) {
        return Optional.of(SpanContexts.childOf(parent));
    }
}
