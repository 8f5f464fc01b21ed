package dev.hypha.cli.internal.sql;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Surroundings;

/// The command `hypha sql`.
public final class SqlGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("sql", _ -> new SqlCommand(surroundings));
    }
}
