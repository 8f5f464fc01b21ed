package dev.hypha.sql.internal;

import dev.hypha.spi.internal.Services;
import dev.hypha.sql.Column;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Tables whose rows come from readers, by name. Immutable.
public final class StateTables {
    /// The tables that describe all others. The engine provides them.
    public static final List<String> CATALOGUE = List.of("tables", "columns");

    public static final StateTables NONE = new StateTables(Map.of());

    private final Map<String, StateTable> byName;

    /// A table with its readers.
    ///
    /// @param parts those of all providers that have a table of this name
    public record StateTable(String name, List<Column> columns, List<Table<?>> parts) {
        public String description() {
            return parts.getFirst().description();
        }
    }

    private static final class OfClassPath {
        static final StateTables ALL = Services.load(TableProvider.class).stream()
                .flatMap(provider -> provider.tables().stream())
                .reduce(NONE, StateTables::with, (first, _) -> first);
    }

    private StateTables(Map<String, StateTable> byName) {
        this.byName = byName;
    }

    /// The tables of all providers.
    public static StateTables ofClassPath() {
        return OfClassPath.ALL;
    }

    public StateTables with(Table<?> table) {
        String name = table.name().toLowerCase(Locale.ROOT);
        List<Column> columns = new RowType(table.row()).columns();
        List<Table<?>> parts = new ArrayList<>();
        find(name).ifPresent(known -> {
            if (!known.columns.equals(columns)) {
                throw new IllegalArgumentException("there are two tables '" + name + "' with different columns, of "
                        + known.parts.getFirst().row().getName() + " and "
                        + table.row().getName() + "; rename one");
            }
            parts.addAll(known.parts);
        });
        parts.add(table);
        Map<String, StateTable> all = new TreeMap<>(byName);
        all.put(name, new StateTable(name, columns, List.copyOf(parts)));
        return new StateTables(all);
    }

    public Optional<StateTable> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public Collection<StateTable> all() {
        return byName.values();
    }
}
