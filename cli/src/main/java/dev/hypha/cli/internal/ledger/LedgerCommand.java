package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.host.LedgerCatalogue;
import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// A command that asks the member of the user's own cluster.
abstract class LedgerCommand extends ClusterCommand {
    @Option(names = "--ledger", paramLabel = "NAME", description = "The ledger, if the cluster has members of several.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the members (default: 1m).")
    private String timeout = "1m";

    @Mixin
    private OutputFormat output = new OutputFormat();

    LedgerCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected final ClusterRuntime connect(ClientOptions options) {
        DefaultLog.quiet();
        return options.connectBriefly(LedgerCatalogue.create());
    }

    @Override
    protected final int run(ClusterRuntime runtime) throws InterruptedException {
        List<String> names = Ledger.names(runtime);
        if (name.isEmpty() ? names.size() != 1 : !names.contains(name.get())) {
            throw new LedgerException(
                    names.isEmpty()
                            ? "HYP-LEDGER-010 no node of this cluster is the member of a ledger; start one with 'hypha ledger run'"
                            : "HYP-LEDGER-010 this cluster has members of " + names
                                    + "; name one of them with --ledger");
        }
        return run(Ledger.of(runtime, name.orElseGet(names::getFirst)).within(ClientOptions.duration(timeout)));
    }

    abstract int run(Ledger ledger) throws InterruptedException;

    final Path resolve(Path file) {
        return surroundings().folder().resolve(file);
    }

    /// Prints a result in the format that was asked for.
    final int print(Object json, Runnable text) {
        if (output.isJson()) {
            out().println(RecordJson.of(json).toPrettyString());
        } else {
            text.run();
        }
        return OK;
    }

    final int print(Object json, String line) {
        return print(json, () -> out().println(DisplayText.line(line)));
    }

    /// Writes a file that the user has named.
    static void save(Path file, byte[] content) {
        try {
            Files.write(file, content);
        } catch (IOException e) {
            throw new LedgerException("HYP-LEDGER-001 " + file + " cannot be written: " + FileTrouble.of(e));
        }
    }
}
