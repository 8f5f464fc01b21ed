package dev.hypha.sql.duckdb.internal;

import dev.hypha.Progress;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.internal.StateTables;
import dev.hypha.sql.spi.Requester;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// What the methods of `Sql` have set. A copy is changed once, before any query sees it.
final class Terms {
    Optional<ClusterRuntime> runtime = Optional.empty();
    Optional<Requester> user = Optional.empty();
    Duration within = Duration.ofMinutes(10);
    Duration patience = Duration.ofSeconds(5);
    long rowsMax = Long.MAX_VALUE;
    boolean strict;
    Map<String, FileTable> files = new TreeMap<>();
    StateTables states = StateTables.NONE;
    Consumer<Progress> progress = _ -> {};

    Terms with(Consumer<Terms> change) {
        Terms copy = new Terms();
        copy.runtime = runtime;
        copy.user = user;
        copy.within = within;
        copy.patience = patience;
        copy.rowsMax = rowsMax;
        copy.strict = strict;
        copy.files = new TreeMap<>(files);
        copy.states = states;
        copy.progress = progress;
        change.accept(copy);
        return copy;
    }
}
