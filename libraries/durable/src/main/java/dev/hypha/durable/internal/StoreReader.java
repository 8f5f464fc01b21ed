package dev.hypha.durable.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.store.Database;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.ScratchStore;
import java.nio.file.Path;
import java.util.Optional;

/// Opens a store for commands that only read. Unlike a node, it creates no table and no index.
public final class StoreReader implements AutoCloseable {
    private final Database database;
    private Optional<ScratchStore> substitute = Optional.empty();

    /// @param options with the path of a file that exists, or with a URL
    public StoreReader(DurableOptions options) {
        this.database = Optional.ofNullable(options.settings().get(DurableLibrary.PATH.text()))
                .map(path -> Database.sqliteAsItIs(Path.of(path)))
                .orElseGet(() -> ConfiguredStore.named(
                                options.settings(), ConfiguredStore.schemaIn(options.settings()), false)
                        .orElseThrow()
                        .get());
    }

    /// Gives the store to a runtime that has none. A database without tables reads as an empty store.
    ///
    /// @param withoutTables runs in that case
    public DurableOperator operatorOn(DistributedRuntime runtime, Runnable withoutTables) {
        DurableService service = DurableService.of(runtime);
        service.readFrom(DurableStore.find(database).orElseGet(() -> {
            withoutTables.run();
            ScratchStore empty = ScratchStore.create();
            substitute = Optional.of(empty);
            return empty.store();
        }));
        return service.durable().operator();
    }

    @Override
    public void close() {
        database.close();
        substitute.ifPresent(ScratchStore::close);
    }
}
