package dev.hypha.cli.internal.durable;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.durable.DurableOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "export",
        description = "Prints workflows with their histories, one line of JSON each, for a check or a test.",
        footer = {
            "",
            "Example:",
            "  hypha durable export order/17 > src/test/workflows/order.json",
            "",
            "An export contains arguments, results and messages, so it needs the right",
            "to call the functions. Exit code 1: a call was left out; 2: wrong usage."
        })
final class ExportCommand extends DurableCommand.Reading {
    @Mixin
    private CallSelection selection = new CallSelection();

    ExportCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(DurableOperator operator) throws InterruptedException {
        return selection.export(operator, err(), out()::println).isEmpty() ? OK : NOT_WELL;
    }
}
