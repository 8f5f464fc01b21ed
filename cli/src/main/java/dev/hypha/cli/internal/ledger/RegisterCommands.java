package dev.hypha.cli.internal.ledger;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.coordination.Versioned;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The commands for the registers of a ledger.
final class RegisterCommands {
    private RegisterCommands() {}

    /// A register in JSON.
    record Row(String key, RawValue value, long revision) {
        static Row of(String key, Versioned<RawValue> stored) {
            return new Row(key, stored.value(), stored.revision());
        }

        String text() {
            return String.valueOf(value.rawValue());
        }
    }

    @Command(name = "put", description = "Writes a register in a space that needs no approvals.")
    static final class Put extends LedgerCommand {
        @Mixin
        private WriteOptions.WithValue write = new WriteOptions.WithValue();

        Put(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            long revision = ledger.commit(write.writes());
            return print(Map.of("revision", revision), "written with revision " + revision);
        }
    }

    @Command(name = "delete", description = "Deletes a register in a space that needs no approvals.")
    static final class Delete extends LedgerCommand {
        @Mixin
        private WriteOptions write = new WriteOptions();

        Delete(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            return print(Map.of("revision", ledger.commit(write.writes())), "deleted");
        }
    }

    @Command(name = "get", description = "Prints the value of a register as JSON. Exits with 1 if there is none.")
    static final class Get extends LedgerCommand {
        @Parameters(
                paramLabel = "SPACE/KEY",
                converter = RegisterName.Reader.class,
                description = "Such as releases/v7.")
        private RegisterName name = RegisterName.NONE;

        Get(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            Row row = Row.of(
                    name.key(),
                    ledger.registers(name.space(), RawValue.class)
                            .get(name.key())
                            .orElseThrow(() -> new LedgerException(
                                    "HYP-LEDGER-012 the space '" + name.space() + "' has no register '" + name.key()
                                            + "'; 'hypha ledger ls " + name.space() + "' lists them")));
            return print(row, row.text());
        }
    }

    @Command(name = "ls", description = "Lists the registers of a space.")
    static final class Ls extends LedgerCommand {
        @Parameters(paramLabel = "SPACE[/PREFIX]", description = "The space, and the beginning of the keys.")
        private String path = "";

        Ls(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            String[] parts = path.split("/", 2);
            List<Row> rows = ledger
                    .registers(parts[0], RawValue.class)
                    .list(parts.length == 1 ? "" : parts[1])
                    .all()
                    .entrySet()
                    .stream()
                    .map(each -> Row.of(each.getKey(), each.getValue()))
                    .toList();
            Table table = new Table("KEY", "REVISION", "VALUE");
            rows.forEach(row -> table.add(row.key, Long.toString(row.revision), row.text()));
            return rows.isEmpty() ? print(rows, "no registers") : print(rows, () -> table.print(out()));
        }
    }
}
