package dev.hypha.stream;

import dev.hypha.stream.internal.state.MemoryState;
import dev.hypha.stream.spi.StateStore;

class MemoryStateTest extends StateContract {
    @Override
    protected StateStore.Factory state() {
        return MemoryState::new;
    }

    @Override
    protected int seeds() {
        return Integer.getInteger("hypha.test.seeds", 40);
    }
}
