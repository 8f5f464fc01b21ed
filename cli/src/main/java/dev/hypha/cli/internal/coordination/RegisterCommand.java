package dev.hypha.cli.internal.coordination;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands of `hypha register`.
abstract class RegisterCommand extends CoordinationCommand {
    @Parameters(
            index = "0",
            paramLabel = "SPACE/KEY",
            description = "Such as shop/prices/apple. For ls and watch, the key is a prefix and may be left out.")
    private String path = "";

    RegisterCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected final int run(Coordination coordination) throws InterruptedException {
        return run(coordination.registers(path.split("/", 2)[0], JsonNode.class));
    }

    abstract int run(Registers<JsonNode> registers) throws InterruptedException;

    final String prefix() {
        return path.contains("/") ? path.substring(path.indexOf('/') + 1) : "";
    }

    final String key() {
        if (prefix().isEmpty()) {
            throw wrong("'" + path + "' has no key; write SPACE/KEY, such as shop/stock");
        }
        return prefix();
    }

    /// The condition of a write.
    static final class Expectation {
        @Option(
                names = "--if-revision",
                paramLabel = "N",
                description = "Only if the register has this revision; 0: only if it does not exist.")
        private Optional<Long> revision = Optional.empty();

        Condition condition() {
            return revision.map(number -> number == 0 ? Condition.absent() : new Condition.Unchanged(number))
                    .orElse(Condition.always());
        }
    }

    @Command(name = "get", description = "Prints the value of a register as JSON. Exits with 1 if there is none.")
    static final class Get extends RegisterCommand {
        Get(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Registers<JsonNode> registers) throws InterruptedException {
            Versioned<JsonNode> found = registers
                    .get(key())
                    .orElseThrow(() -> new IllegalStateException(
                            "the space has no register '" + key() + "'; 'hypha register ls SPACE' lists them"));
            print(found, () -> out().println(DisplayText.line(found.value().toString())));
            return OK;
        }
    }

    @Command(name = "put", description = "Writes a register. Exits with 1 if its condition does not hold.")
    static final class Put extends RegisterCommand {
        @Parameters(
                index = "1",
                paramLabel = "VALUE",
                description = "JSON, such as 42 or '{\"on\": true}'. Other text is stored as a string.")
        private String value = "";

        @Option(names = "--text", description = "Store the value as a string, even if it looks like JSON.")
        private boolean text;

        @Mixin
        private Expectation expectation = new Expectation();

        Put(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Registers<JsonNode> registers) throws InterruptedException {
            Versioned<JsonNode> written = registers.put(
                    key(), text ? RecordJson.of(value) : RecordJson.typed(value), expectation.condition());
            print(written, () -> out().println("written with revision " + written.revision()));
            return OK;
        }
    }

    @Command(name = "delete", description = "Deletes a register, if it exists.")
    static final class Delete extends RegisterCommand {
        @Mixin
        private Expectation expectation = new Expectation();

        Delete(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Registers<JsonNode> registers) throws InterruptedException {
            registers.delete(key(), expectation.condition());
            print(Map.of("deleted", key()), () -> out().println("deleted"));
            return OK;
        }
    }

    @Command(name = "ls", aliases = "list", description = "Lists the registers of a space whose keys have a prefix.")
    static final class Listing extends RegisterCommand {
        Listing(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Registers<JsonNode> registers) throws InterruptedException {
            Change.Reset<JsonNode> found = registers.list(prefix());
            Table table = new Table("KEY", "REVISION", "VALUE");
            found.all()
                    .forEach((key, each) -> table.add(
                            key, Long.toString(each.revision()), each.value().toString()));
            print(found, found.all().isEmpty() ? () -> out().println("no registers") : () -> table.print(out()));
            return OK;
        }
    }

    @Command(
            name = "watch",
            description = "Prints the registers with a prefix, and then a line for each change, until Ctrl-C.")
    static final class Watch extends RegisterCommand {
        @Option(names = "--after", paramLabel = "REVISION", description = "Begin with the changes after this revision.")
        private long after;

        @Option(names = "--count", paramLabel = "N", description = "End after this many lines.")
        private long count = Long.MAX_VALUE;

        Watch(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Registers<JsonNode> registers) throws InterruptedException {
            var unusedValue = registers.get("-"); // a watch would keep trying without a word, even if it is denied
            return this.<Change<JsonNode>>follow(
                    count, listener -> registers.watch(prefix(), after, listener), this::line);
        }

        private String line(Change<JsonNode> change) {
            String kind = change.getClass().getSimpleName().toLowerCase(Locale.ROOT);
            if (isJson()) {
                return RecordJson.of(change).withObject("").put("kind", kind).toString();
            }
            return change.revision() + " " + kind + " "
                    + switch (change) {
                        case Change.Put<JsonNode> put -> put.key() + " " + put.value();
                        case Change.Deleted<JsonNode> deleted -> deleted.key();
                        case Change.Reset<JsonNode> reset ->
                            RecordJson.of(reset.all()).toString();
                    };
        }
    }
}
