package dev.hypha.jobs.internal;

import dev.hypha.checkpoint.CheckpointCatalog;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import java.time.InstantSource;
import java.util.List;

/// Terms that are claimed in the store that masters share: the last one to begin a term leads. Each claim is one
/// atomic step, so no two masters have the same term.
final class StoreLeadership implements Leadership {
    /// Has the name of the first kind of job, and must not change.
    private final String scope;
    private final CheckpointStore store;
    private final InstantSource clock;

    StoreLeadership(CheckpointStore store, JobKind kind, InstantSource clock) {
        this.scope = kind.name() + "-master/terms";
        this.store = store;
        this.clock = clock;
    }

    /// If the store has no terms yet, the term is taken from the clock, because masters may not share a store.
    @Override
    public long begin() {
        CheckpointCatalog terms = new CheckpointCatalog(store, scope);
        long term = terms.claim(Math.max(terms.nextNumber(), clock.millis()));
        List<CheckpointKey> old =
                store.list(scope).stream().filter(key -> key.number() < term).toList();
        store.delete(old);
        return term;
    }

    @Override
    public boolean holds(long term) {
        return store.list(scope).stream().allMatch(key -> key.number() <= term);
    }
}
