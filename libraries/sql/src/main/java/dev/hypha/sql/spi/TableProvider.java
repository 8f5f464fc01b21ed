package dev.hypha.sql.spi;

import dev.hypha.spi.Catalogue;
import java.util.List;

/// The tables of one library. Listed in `META-INF/services`, and loaded by the first query.
public interface TableProvider {
    /// The tables. If two providers have a table with the same name and columns, it has the rows of both.
    List<Table<?>> tables();

    /// The functions that the tables' readers call, for clients that do not search the class path for them.
    default List<Catalogue> catalogues() {
        return List.of();
    }
}
