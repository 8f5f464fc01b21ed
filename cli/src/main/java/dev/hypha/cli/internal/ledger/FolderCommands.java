package dev.hypha.cli.internal.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.host.MemberFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that prepare a ledger. They need no member and no engine.
final class FolderCommands {
    private FolderCommands() {}

    @Command(name = "init", description = "Makes the folder and the key of your organisation's member.")
    static final class Init extends Subcommand {
        @Parameters(paramLabel = "FOLDER", description = "For the key, and later the state.")
        private Path folder = Path.of("");

        @Option(names = "--name", required = true, paramLabel = "NAME", description = "Your name in the ledger.")
        private String name = "";

        @Option(
                names = "--address",
                required = true,
                paramLabel = "HOST:PORT",
                description = "Where the other members reach yours.")
        private String address = "";

        @Option(names = "--weight", paramLabel = "N", description = "The weight that you ask for (default: 1).")
        private long weight = 1;

        @Mixin
        private OutputFormat output = new OutputFormat();

        Init(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        public Integer call() {
            MemberFolder made = MemberFolder.create(
                    surroundings().folder().resolve(folder), name, address.toLowerCase(Locale.ROOT), weight);
            if (output.isJson()) {
                OutputFormat.print(
                        out(),
                        Map.of(
                                "file",
                                made.memberFile().toString(),
                                "key",
                                made.member().key()));
            } else {
                out().println("made " + name + " with the key " + made.member().key());
                out().println("Give " + made.memberFile() + " to the others. Keep key.pem secret, and back it up.");
            }
            return OK;
        }
    }

    @Command(name = "found", description = "Writes the founding file of a new ledger, and prints its id.")
    static final class Found extends Subcommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the ledger.")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "MEMBER",
                description = "The member.json of each founder; at least four.")
        private List<Path> members = List.of();

        @Option(
                names = "--space",
                paramLabel = "NAME[=APPROVALS]",
                description =
                        "A space, such as releases=3; without a number, members write directly. * means all others. Repeat for more.")
        private List<String> spaces = List.of();

        @Option(names = "--out", paramLabel = "FILE", description = "The new file (default: founding.json).")
        private Path file = Path.of("founding.json");

        @Mixin
        private OutputFormat output = new OutputFormat();

        Found(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        public Integer call() {
            Path here = surroundings().folder();
            Founding founding = Founding.of(
                    name,
                    members.stream()
                            .map(each -> Member.read(here.resolve(each)))
                            .toList(),
                    spaces.stream().map(this::rulesOf).toList());
            if (Files.exists(here.resolve(file))) {
                throw new LedgerException(
                        "HYP-LEDGER-001 " + file + " exists, and may found another ledger; name a new file with --out");
            }
            LedgerCommand.save(here.resolve(file), (founding.toJson() + "\n").getBytes(UTF_8));
            if (output.isJson()) {
                OutputFormat.print(out(), Map.of("file", file.toString(), "ledger", founding.id()));
            } else {
                err().println("wrote " + file + ". Each founder should read it, and compare this id with the others:");
                out().println(founding.id());
            }
            return OK;
        }

        private SpaceRules rulesOf(String option) {
            String[] parts = option.split("=", 2);
            try {
                return SpaceRules.approvedBy(parts[0], parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
            } catch (IllegalArgumentException e) {
                throw wrong(
                        "--space takes a name of the characters a-z A-Z 0-9 . _ - and optionally a number, such as releases=3; was '"
                                + option + "'");
            }
        }
    }

    @Command(name = "join", description = "Binds a member's folder to a ledger, as a founder or a newcomer.")
    static final class Join extends Subcommand {
        @Parameters(paramLabel = "FOLDER", description = "From 'hypha ledger init'.")
        private Path folder = Path.of("");

        @Option(names = "--founding", required = true, paramLabel = "FILE", description = "The ledger's founding file.")
        private Path founding = Path.of("");

        @Option(
                names = "--receipt",
                paramLabel = "FILE",
                description = "For a newcomer: any receipt from after its approval, which names all members.")
        private Optional<Path> receipt = Optional.empty();

        @Mixin
        private OutputFormat output = new OutputFormat();

        Join(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        public Integer call() {
            Path here = surroundings().folder();
            Founding read = Founding.read(here.resolve(founding));
            Roster roster = MemberFolder.open(here.resolve(folder))
                    .join(read, receipt.map(here::resolve).map(Receipt::read));
            if (output.isJson()) {
                out().println(RecordJson.of(Map.of("ledger", read.id(), "roster", roster))
                        .toPrettyString());
            } else {
                out().println("joined " + read.name() + " (" + read.id() + ") with "
                        + String.join(", ", roster.names()));
                out().println("Start the member with: hypha ledger run " + folder + " --listen tcp://127.0.0.1:7101");
            }
            return OK;
        }
    }
}
