package dev.hypha.units.sql;

import dev.hypha.NodeId;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.spi.Catalogue;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import dev.hypha.units.UnitListing;
import dev.hypha.units.Units;
import dev.hypha.units.UnitsCatalogue;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The table `units`. It has no options of units, which may be secret.
public final class UnitTables implements TableProvider {

    record UnitRow(
            String version,
            String kind,
            NodeId node,
            boolean active,
            String state,
            String trouble,
            int running,
            long calls,
            Instant deployedAt,
            long bytes,
            String hash,
            List<String> functions,
            String owner) {}

    /// For [java.util.ServiceLoader].
    public UnitTables() {}

    @Override
    public List<Table<?>> tables() {
        return List.of(Table.of(
                "units",
                "The versions of units and WebAssembly modules on each worker.",
                UnitRow.class,
                UnitTables::read));
    }

    @Override
    public List<Catalogue> catalogues() {
        return List.of(new UnitsCatalogue());
    }

    private static void read(ClusterScan scan, Consumer<UnitRow> rows) throws InterruptedException {
        scan.require(Permission.READ_STATE, Access.SOME_FUNCTION);
        UnitListing all = Units.of(scan.runtime()).list();
        Map<String, String> owners = Units.of(scan.runtime()).owners(all);
        all.missing().forEach(scan::missing);
        all.copies().stream()
                .filter(it -> scan.admits(it.node()))
                .forEach(it -> rows.accept(new UnitRow(
                        it.version(),
                        it.content().kind(),
                        it.node(),
                        it.active(),
                        it.state(),
                        it.trouble(),
                        it.running(),
                        it.calls(),
                        it.content().deployed(),
                        it.content().bytes(),
                        it.content().hash(),
                        it.content().functions(),
                        owners.getOrDefault(it.version(), ""))));
    }
}
