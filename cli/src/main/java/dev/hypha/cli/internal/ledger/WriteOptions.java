package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Write;
import dev.hypha.ledger.Ledger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The register and the conditions of a write, which is made or proposed.
class WriteOptions {
    @Parameters(
            index = "0",
            paramLabel = "SPACE/KEY",
            converter = RegisterName.Reader.class,
            description = "Such as releases/v7.")
    private RegisterName name = RegisterName.NONE;

    @Option(
            names = "--if-revision",
            paramLabel = "N",
            description = "Only if the register has this revision; 0: only if it does not exist.")
    private Optional<Long> revision = Optional.empty();

    @Option(
            names = "--require",
            paramLabel = "KEY=N",
            description = "Only if another register of the space has this revision; repeat for more.")
    private Map<String, Long> required = new LinkedHashMap<>();

    @Option(names = "--if-held", paramLabel = "LOCK=TOKEN", description = "Only while your member holds this lock.")
    private Map<String, Long> held = new LinkedHashMap<>();

    /// The same with a value.
    static final class WithValue extends WriteOptions {
        @Parameters(
                index = "1",
                paramLabel = "VALUE",
                description = "JSON, such as 42 or '{\"on\": true}'. Other text is stored as a string.")
        private String value = "";

        @Option(names = "--text", description = "Store the value as a string, even if it looks like JSON.")
        private boolean text;

        @Override
        Optional<String> json() {
            return Optional.of(jsonOf(value, text));
        }
    }

    /// A number keeps its digits: `1.10` and `12e3` may be a version and a hash.
    static String jsonOf(String value, boolean text) {
        var typed = text || value.matches("\\d+[eE]\\d{10,}") ? RecordJson.of(value) : RecordJson.typed(value);
        return typed.isTextual() ? typed.toString() : value.strip();
    }

    Optional<String> json() {
        return Optional.empty();
    }

    final List<Write> writes() {
        List<Condition> conditions =
                new ArrayList<>(revision.map(WriteOptions::at).stream().toList());
        held.forEach((lock, token) -> conditions.add(new Condition.Held(lock, token)));
        List<Write> writes = new ArrayList<>();
        required.forEach((key, number) -> writes.add(Ledger.requiring(name.space(), key, at(number))));
        writes.add(new Write(
                name.space(),
                name.key(),
                json(),
                conditions.stream().reduce(Condition::and).orElse(Condition.always())));
        return writes;
    }

    private static Condition at(long revision) {
        return revision == 0 ? Condition.absent() : new Condition.Unchanged(revision);
    }
}
