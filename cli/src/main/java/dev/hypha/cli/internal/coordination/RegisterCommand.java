package dev.hypha.cli.internal.coordination;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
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
        return run(coordination.registers(path.split("/", 2)[0], RawValue.class));
    }

    abstract int run(Registers<RawValue> registers) throws InterruptedException;

    /// Values are shown as they are stored, so that no number changes its digits.
    private static String textOf(RawValue value) {
        return String.valueOf(value.rawValue());
    }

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
        int run(Registers<RawValue> registers) throws InterruptedException {
            Versioned<RawValue> found = registers
                    .get(key())
                    .orElseThrow(() -> new IllegalStateException(
                            "the space has no register '" + key() + "'; 'hypha register ls SPACE' lists them"));
            print(found, () -> out().println(DisplayText.line(textOf(found.value()))));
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

        @Option(
                names = "--ttl",
                paramLabel = "DURATION",
                description = "Delete the register after this time, unless it is written again.")
        private Optional<String> ttl = Optional.empty();

        @Mixin
        private Expectation expectation = new Expectation();

        Put(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Registers<RawValue> registers) throws InterruptedException {
            Versioned<RawValue> written = ttl.isEmpty()
                    ? registers.put(key(), json(), expectation.condition())
                    : registers.putFor(key(), json(), ClientOptions.duration(ttl.get()), expectation.condition());
            print(written, () -> out().println("written with revision " + written.revision()));
            return OK;
        }

        /// Keeps each number as it was typed: `58899e0` may be the id of a commit.
        private RawValue json() {
            // No reader could take such an exponent for a number.
            boolean isText = text || value.matches("\\d+[eE]\\d{10,}");
            JsonNode typed = isText ? RecordJson.of(value) : RecordJson.typed(value);
            return new RawValue(typed.isTextual() ? typed.toString() : withoutBlanks(value));
        }

        private static String withoutBlanks(String json) {
            StringWriter compact = new StringWriter();
            JsonFactory factory = new JsonFactory();
            try (JsonParser in = factory.createParser(json);
                    JsonGenerator out = factory.createGenerator(compact)) {
                while (in.nextToken() != null) {
                    if (in.currentToken().isNumeric()) {
                        out.writeNumber(in.getText());
                    } else {
                        out.copyCurrentEvent(in);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return compact.toString();
        }
    }

    @Command(name = "delete", description = "Deletes a register if it exists, or all with a prefix.")
    static final class Delete extends RegisterCommand {
        @Option(
                names = "--prefix",
                description = "Delete all registers whose keys begin with KEY, in one step. SPACE/ empties the space.")
        private boolean all;

        @Mixin
        private Expectation expectation = new Expectation();

        Delete(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Registers<RawValue> registers) throws InterruptedException {
            if (all) {
                return deleteAll(registers);
            }
            registers.delete(key(), expectation.condition());
            print(Map.of("deleted", key()), () -> out().println("deleted"));
            return OK;
        }

        private int deleteAll(Registers<RawValue> registers) throws InterruptedException {
            if (!(expectation.condition() instanceof Condition.Always)) {
                throw wrong("--if-revision is for one register; leave it out with --prefix");
            } else if (!super.path.contains("/")) {
                throw wrong("'" + super.path + "' has no prefix; write SPACE/PREFIX, or SPACE/ to empty the space");
            }
            int count = registers.deleteAll(prefix());
            print(
                    Map.of("prefix", prefix(), "registers", count),
                    () -> out().println("deleted " + count + (count == 1 ? " register" : " registers")));
            return OK;
        }
    }

    @Command(name = "ls", aliases = "list", description = "Lists the registers of a space whose keys have a prefix.")
    static final class Listing extends RegisterCommand {
        Listing(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Registers<RawValue> registers) throws InterruptedException {
            Change.Reset<RawValue> found = registers.list(prefix());
            Table table = new Table("KEY", "REVISION", "VALUE");
            found.all().forEach((key, each) -> table.add(key, Long.toString(each.revision()), textOf(each.value())));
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
        int run(Registers<RawValue> registers) throws InterruptedException {
            var unusedValue = registers.get("-"); // a watch would keep trying without a word, even if it is denied
            return this.<Change<RawValue>>follow(
                    count, listener -> registers.watch(prefix(), after, listener), this::line);
        }

        private String line(Change<RawValue> change) {
            String kind = change.getClass().getSimpleName().toLowerCase(Locale.ROOT);
            if (isJson()) {
                return RecordJson.of(change)
                        .withObject("")
                        .put("kind", kind)
                        .toString()
                        .replaceAll("[\\r\\n]", " ");
            }
            return change.revision() + " " + kind + " "
                    + switch (change) {
                        case Change.Put<RawValue> put -> put.key() + " " + textOf(put.value());
                        case Change.Deleted<RawValue> deleted -> deleted.key();
                        case Change.Reset<RawValue> reset ->
                            RecordJson.of(reset.all()).toString();
                    };
        }
    }
}
