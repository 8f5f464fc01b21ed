package dev.hypha.cli.internal.coordination;

import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.SpaceUsage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;

/// `hypha coordination spaces`.
@Command(name = "spaces", description = "Lists the spaces that have registers, and how full they are.")
final class CoordinationSpacesCommand extends CoordinationCommand {
    private static final double MB = 1 << 20;

    CoordinationSpacesCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Coordination coordination) throws InterruptedException {
        List<SpaceUsage> spaces = coordination.spaces();
        Table table = new Table("SPACE", "GROUP", "REGISTERS", "MB", "FULL");
        spaces.forEach(each -> table.add(
                each.space(),
                Integer.toString(each.group()),
                Integer.toString(each.registers()),
                String.format(Locale.ROOT, "%.1f", each.bytes() / MB),
                100 * each.bytes() / each.limit() + " %"));
        print(
                Map.of("spaces", spaces),
                spaces.isEmpty() ? () -> out().println("no registers") : () -> table.print(out()));
        return OK;
    }
}
