package dev.hypha.cli.internal.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Roster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands for receipts.
final class ReceiptCommands {
    private ReceiptCommands() {}

    @Command(name = "receipt", description = "Prints the receipt of a register, which anyone can verify.")
    static final class Fetch extends LedgerCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "SPACE/KEY",
                converter = RegisterName.Reader.class,
                description = "The register (default: ledger/roster, for newcomers).")
        private RegisterName name = new RegisterName("ledger", "roster");

        @Option(names = "--out", paramLabel = "FILE", description = "Write it to this file instead.")
        private Optional<Path> file = Optional.empty();

        Fetch(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            Receipt receipt = ledger.receipt(name.space(), name.key());
            if (file.isEmpty()) {
                out().println(receipt.toJson());
                return OK;
            }
            save(resolve(file.get()), (receipt.toJson() + "\n").getBytes(UTF_8));
            List<String> signers = receipt.proof().signers();
            return print(
                    Map.of("file", file.get().toString(), "signers", signers),
                    "wrote " + file.get() + ", signed by " + String.join(", ", signers));
        }
    }

    @Command(name = "verify", description = "Checks a receipt without any member. Exits with 1 if it is refused.")
    static final class Verify extends Subcommand {
        @Parameters(paramLabel = "FILE", description = "The receipt.")
        private Path file = Path.of("");

        @Option(names = "--founding", required = true, paramLabel = "FILE", description = "The ledger's founding file.")
        private Path founding = Path.of("");

        @Option(
                names = "--register",
                paramLabel = "SPACE/KEY",
                converter = RegisterName.Reader.class,
                description = "Refuse a receipt of another register.")
        private Optional<RegisterName> register = Optional.empty();

        @Option(
                names = "--min-roster",
                paramLabel = "N",
                description = "Refuse a receipt that an earlier roster has signed.")
        private long minRoster;

        @Mixin
        private OutputFormat output = new OutputFormat();

        /// A verified receipt in JSON.
        record Verified(
                String ledger,
                String space,
                String key,
                RawValue value,
                long revision,
                String author,
                long roster,
                List<String> signers) {}

        Verify(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        public Integer call() {
            Founding read = Founding.read(surroundings().folder().resolve(founding));
            Receipt receipt = Receipt.read(surroundings().folder().resolve(file));
            Roster roster = receipt.verify(read);
            String name = receipt.space() + "/" + receipt.key();
            if (register.filter(wanted -> !wanted.equals(new RegisterName(receipt.space(), receipt.key())))
                    .isPresent()) {
                throw new LedgerException("HYP-LEDGER-002 the receipt is true, but of " + name + "; ask for that of "
                        + register.get().space() + "/" + register.get().key());
            } else if (roster.number() < minRoster) {
                throw new LedgerException("HYP-LEDGER-002 the receipt is signed by roster " + roster.number()
                        + ", not by " + minRoster + " or later; ask for a new one");
            }
            List<String> signers = receipt.proof().signers();
            if (output.isJson()) {
                out().println(RecordJson.of(new Verified(
                                receipt.ledger(),
                                receipt.space(),
                                receipt.key(),
                                new RawValue(receipt.value()),
                                receipt.revision(),
                                receipt.author(),
                                roster.number(),
                                signers))
                        .toPrettyString());
            } else {
                out().println(DisplayText.line("verified: " + name + " = " + receipt.value()));
                out().println("revision " + receipt.revision() + " of " + read.name() + " by " + receipt.author()
                        + "; signed by " + String.join(", ", signers) + " with " + roster.weightOf(signers)
                        + " of the weight " + roster.weight() + " in roster " + roster.number());
            }
            return OK;
        }
    }

    @Command(
            name = "import",
            description = "Imports a receipt of a trusted ledger, and credits tokens that it has sent.")
    static final class Import extends LedgerCommand {
        @Parameters(paramLabel = "FILE", description = "The receipt.")
        private Path file = Path.of("");

        Import(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            String key = ledger.importReceipt(Receipt.read(resolve(file)));
            return print(Map.of("key", key), "imported as " + key);
        }
    }
}
