package dev.hypha.cli.internal.coordination;

import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.internal.backup.Backups;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha coordination backup`, `restore` and `export`.
final class BackupCommands {
    private static final String MANUAL = "docs/coordination-recovery.md has the steps.";

    private BackupCommands() {}

    private static void describe(Backups.Summary summary, String done, PrintWriter out) {
        summary.spaces()
                .forEach((space, registers) ->
                        out.println(space + ": " + registers + (registers == 1 ? " register" : " registers")));
        out.println(done);
    }

    @Command(
            name = "backup",
            description = "Copies all registers of a running cluster into a file, each space as it was at one moment.",
            footer = {"", "Locks, and registers that end with a TTL or a lock, are left out. " + MANUAL})
    static final class Backup extends CoordinationCommand {
        @Parameters(paramLabel = "FILE", description = "Replaced when the backup is complete.")
        private Path file = Path.of("");

        Backup(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        protected int run(Coordination coordination) throws InterruptedException {
            Backups.Summary summary =
                    Backups.backUp(coordination, surroundings().folder().resolve(file));
            print(summary, () -> describe(summary, "written to " + file, out()));
            return OK;
        }
    }

    @Command(
            name = "restore",
            description = "Writes the registers of a backup into a running cluster, with new revisions.",
            footer = {"", "Stop the programs that use these spaces first. " + MANUAL})
    static final class Restore extends CoordinationCommand {
        @Parameters(paramLabel = "FILE", description = "From 'hypha coordination backup' or 'export'.")
        private Path file = Path.of("");

        @Option(names = "--space", paramLabel = "SPACE", description = "Only this space; may be repeated.")
        private Set<String> spaces = new HashSet<>();

        @Option(names = "--replace", description = "Delete the registers that these spaces have now.")
        private boolean replace;

        Restore(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        protected int run(Coordination coordination) throws InterruptedException {
            Backups.Summary summary =
                    Backups.restore(coordination, surroundings().folder().resolve(file), spaces, replace);
            print(summary, () -> describe(summary, "restored from " + file, out()));
            return OK;
        }
    }

    @Command(
            name = "export",
            description =
                    "Makes a backup from the folders of stopped members, for a cluster that has lost its majority.",
            footer = {
                "",
                "It needs no cluster and changes no folder. A single member may lack the latest writes. " + MANUAL,
                "",
                "Exit code 0: all groups were exported; 1: a part or all is missing; 2: wrong usage."
            })
    static final class Export extends Subcommand {
        @Parameters(index = "0", paramLabel = "FILE", description = "Replaced when the backup is complete.")
        private Path file = Path.of("");

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "FOLDER",
                description = "The coordination.folder of each surviving member.")
        private List<Path> folders = new ArrayList<>();

        @Mixin
        private OutputFormat output = new OutputFormat();

        Export(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        public Integer call() {
            Path here = surroundings().folder();
            Backups.Summary summary;
            try {
                summary = Backups.export(folders.stream().map(here::resolve).toList(), here.resolve(file));
            } catch (IllegalStateException e) {
                err().println("hypha: " + e.getMessage());
                return NOT_WELL;
            }
            if (output.isJson()) {
                out().println(RecordJson.of(summary).toPrettyString());
            } else {
                describe(summary, "written to " + file, out());
            }
            summary.problems().forEach(each -> err().println("hypha: HYP-COORD-012 " + each));
            return summary.problems().isEmpty() ? OK : NOT_WELL;
        }
    }
}
