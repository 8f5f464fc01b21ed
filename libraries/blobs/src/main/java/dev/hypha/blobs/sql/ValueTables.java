package dev.hypha.blobs.sql;

import dev.hypha.NodeId;
import dev.hypha.blobs.SharedCopies;
import dev.hypha.blobs.Sharing;
import dev.hypha.blobs.SharingCatalogue;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.spi.Catalogue;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// The table `shared_values`.
public final class ValueTables implements TableProvider {

    record CopyRow(
            String value,
            NodeId node,
            long bytes,
            boolean file,
            String owner,
            boolean kept,
            Duration remainingSeconds) {}

    /// For [java.util.ServiceLoader].
    public ValueTables() {}

    @Override
    public List<Table<?>> tables() {
        return List.of(Table.of(
                "shared_values",
                "The copies of shared values and files on each worker.",
                CopyRow.class,
                ValueTables::read));
    }

    @Override
    public List<Catalogue> catalogues() {
        return List.of(new SharingCatalogue());
    }

    private static void read(ClusterScan scan, Consumer<CopyRow> rows) throws InterruptedException {
        scan.require(Permission.READ_STATE, Access.SOME_FUNCTION);
        SharedCopies all = Sharing.of(scan.runtime()).list();
        all.missing().forEach(scan::missing);
        all.copies().stream()
                .filter(it -> scan.admits(it.node()))
                .forEach(it -> rows.accept(new CopyRow(
                        it.value(), it.node(), it.bytes(), it.file(), it.owner(), it.kept(), it.remaining())));
    }
}
