package dev.hypha.sql.duckdb.internal;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.internal.Services;
import dev.hypha.sql.Sql;
import dev.hypha.sql.duckdb.internal.files.ClusterFiles;
import dev.hypha.sql.duckdb.internal.files.Engines;
import dev.hypha.sql.internal.SqlSettings;
import dev.hypha.sql.internal.StateTables;
import dev.hypha.sql.spi.TableProvider;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Provides queries on DuckDB. Listed in `META-INF/services`.
public final class DuckDbProvider implements Sql.Provider {
    /// For [java.util.ServiceLoader].
    public DuckDbProvider() {}

    @Override
    public Sql of(ClusterRuntime runtime) {
        return on(Engines.of(runtime), runtime);
    }

    private static Sql on(Engines engines, ClusterRuntime runtime) {
        return new DuckDbSql(engines, new Terms().with(terms -> {
                    terms.runtime = Optional.of(runtime);
                    terms.states = StateTables.ofClassPath();
                }));
    }

    @Override
    public Sql.Engine startEngine(OptionalLong memoryBytes) {
        return startEngine(memoryBytes, OptionalLong.empty());
    }

    @Override
    public Sql.Engine startEngine(OptionalLong memoryBytes, OptionalLong diskBytes) {
        Engines engines = new Engines(SqlSettings.withBudgets(memoryBytes, diskBytes));
        engines.forQueries().prestart();
        return new Sql.Engine() {
            @Override
            public Sql local() {
                return new DuckDbSql(engines, new Terms());
            }

            @Override
            public Sql of(ClusterRuntime runtime) {
                return on(engines, runtime);
            }

            @Override
            public List<Catalogue> catalogues() {
                return Stream.concat(
                                Stream.of(ClusterFiles.catalogue()),
                                Services.load(TableProvider.class).stream().flatMap(each -> each.catalogues().stream()))
                        .toList();
            }

            @Override
            public void close() {
                engines.stop();
            }
        };
    }
}
