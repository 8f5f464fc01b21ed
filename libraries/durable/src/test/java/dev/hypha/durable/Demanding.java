package dev.hypha.durable;

import dev.hypha.annotations.DistributedFunction;

/// A function of [Scripts] that declares a need. It is apart from them, because releases run those to write fixtures.
public record Demanding(Scripts scripts) {
    @DistributedFunction(name = "test.huge", memory = "900TB")
    public String huge(String name) throws Exception {
        return scripts.once(name);
    }
}
