package dev.hypha.sql.duckdb.internal;

import dev.hypha.sql.Column;
import dev.hypha.sql.duckdb.internal.files.ClusterFiles;
import dev.hypha.sql.duckdb.internal.files.OpenTable;
import dev.hypha.sql.duckdb.internal.files.TableColumn;
import dev.hypha.sql.internal.StateTables;
import java.util.List;

/// Where the rows of a table in a query come from.
sealed interface Source {
    List<Column> columns();

    /// Readers of the cluster's state.
    record State(StateTables.StateTable table) implements Source {
        @Override
        public List<Column> columns() {
            return table.columns();
        }
    }

    /// Files that this process reads itself.
    record Local(OpenTable table, List<TableColumn> common) implements Source {
        @Override
        public List<Column> columns() {
            return common.stream().map(TableColumn::column).toList();
        }
    }

    /// Files of workers.
    record Remote(ClusterFiles.Spread table) implements Source {
        @Override
        public List<Column> columns() {
            return table.columns().stream().map(TableColumn::column).toList();
        }
    }

    /// One of the tables that describe all others.
    record Catalogue(List<Column> columns) implements Source {}
}
