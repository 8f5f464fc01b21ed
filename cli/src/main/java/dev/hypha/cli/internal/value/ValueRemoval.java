package dev.hypha.cli.internal.value;

import dev.hypha.blobs.Sharing;
import dev.hypha.blobs.SharingCatalogue;
import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `hypha value rm`.
@Command(name = "rm", description = "Ends a shared value on all workers. Exits with 1 if none has it.")
final class ValueRemoval extends ClusterCommand {
    @Parameters(paramLabel = "VALUE", description = "Its key, or its name in 'hypha value ls'.")
    private String value = "";

    @Mixin
    private OutputFormat output = new OutputFormat();

    ValueRemoval(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ClusterRuntime connect(ClientOptions options) {
        DefaultLog.quiet();
        return options.connectBriefly(new SharingCatalogue());
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        boolean removed = Sharing.of(runtime).remove(value.strip());
        if (output.isJson()) {
            OutputFormat.print(out(), Map.of("removed", removed));
        } else {
            out().println(removed ? "removed" : "no worker has this value; 'hypha value ls' lists them");
        }
        return removed ? OK : NOT_WELL;
    }
}
