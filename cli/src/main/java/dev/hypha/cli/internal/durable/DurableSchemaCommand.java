package dev.hypha.cli.internal.durable;

import dev.hypha.cli.internal.support.Help;
import dev.hypha.durable.internal.DurableHooks;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hypha durable schema`. It connects to nothing.
@Command(name = "schema", description = "Prints the tables as SQL for PostgreSQL, for Flyway or an administrator.")
final class DurableSchemaCommand extends Help implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--grant", paramLabel = "ROLE", description = "Give this role the rights that Hypha needs.")
    private List<String> roles = List.of();

    @Override
    public void run() {
        Objects.requireNonNull(spec)
                .commandLine()
                .getOut()
                .append(DurableHooks.schema(roles))
                .flush();
    }
}
