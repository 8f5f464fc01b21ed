package dev.hypha.cli.internal.value;

import dev.hypha.blobs.SharedCopies;
import dev.hypha.blobs.Sharing;
import dev.hypha.blobs.SharingCatalogue;
import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `hypha value ls`.
@Command(name = "ls", description = "Lists each copy with its worker, its owner and the time that it has left.")
final class ValueListing extends ClusterCommand {
    @Mixin
    private OutputFormat output = new OutputFormat();

    /// A row of the table, and of the JSON.
    record Row(String value, String kind, long bytes, String node, String copy, String owner, long remainingSeconds) {
        static Row of(SharedCopies.Copy copy) {
            return new Row(
                    copy.value(),
                    copy.file() ? "file" : "value",
                    copy.bytes(),
                    copy.node().name(),
                    copy.kept() ? "kept" : "spare",
                    copy.owner(),
                    copy.remaining().toSeconds());
        }
    }

    ValueListing(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ClusterRuntime connect(ClientOptions options) {
        DefaultLog.quiet();
        return options.connectBriefly(new SharingCatalogue());
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        SharedCopies found = Sharing.of(runtime).list();
        List<Row> rows = found.copies().stream().map(Row::of).toList();
        if (output.isJson()) {
            out().println(RecordJson.of(rows).toPrettyString());
        } else if (!rows.isEmpty()) {
            print(rows);
        } else if (found.missing().isEmpty()) {
            out().println("no shared values");
        }
        found.missing()
                .forEach(
                        (node, why) -> err().println(DisplayText.line("hypha: node " + node + " is left out: " + why)));
        return found.missing().isEmpty() ? OK : NOT_WELL;
    }

    private void print(List<Row> rows) {
        Table table = new Table("VALUE", "KIND", "BYTES", "NODE", "COPY", "OWNER", "ENDS IN");
        rows.forEach(row -> table.add(
                row.value,
                row.kind,
                Long.toString(row.bytes),
                row.node,
                row.copy,
                row.owner,
                DisplayText.duration(Duration.ofSeconds(row.remainingSeconds))));
        table.print(out());
    }
}
