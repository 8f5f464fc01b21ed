package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.sql.spi.Requester;
import java.util.List;
import java.util.Optional;

/// Decides who may read the files of a table on this node.
public final class TableRights {
    private TableRights() {}

    /// Returns why one of the users may not, and what to grant; empty if all may.
    public static Optional<String> denial(List<Requester> users, String table) {
        String name = Access.TABLE_PREFIX + table;
        return users.stream()
                .flatMap(user -> user.denial(Permission.CALL, name).stream())
                .findFirst()
                .map(why -> why + "; a rule must have the whole name " + name + " among its functions");
    }
}
