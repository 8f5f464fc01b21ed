package dev.hypha.durable.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The [Messages] between services, and the envelopes of the [Relay] in them, have the bytes that a release sends.
class ReleasedMessagesTest {
    private static final String FIXTURE = "messages.tsv";
    private static final long NUMBER = 0x0102030405060708L;

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        Files.write(Path.of(arguments[0], FIXTURE), messages());
    }

    private static List<String> messages() throws IOException, ReflectiveOperationException {
        String request = Files.readAllLines(Path.of("src/test/resources/requests.tsv"))
                .getFirst()
                .split("\t", 2)[0];
        List<String> lines = new ArrayList<>(List.of(
                line("WAKE", type -> Messages.of(type)),
                line("WAKE_FOR_LIMITS", type -> Messages.of(type)),
                line("WAKE_FOR_TIME", type -> Messages.of(type)),
                line("WAKE_FOR_QUEUE", type -> Messages.of(type, NUMBER)),
                line("ENDED", type -> Messages.of(type, NUMBER, 9)),
                line("STORE", type -> Messages.of(type, NUMBER, "store-1")),
                envelope("QUESTION", new Relay.Question(List.of("hypha:local"), Json.read(request, Request.class))),
                envelope("ANSWER", new Answer("\"ü\"", Optional.empty()))));
        for (DurableException.Kind kind : DurableException.Kind.values()) {
            lines.add(envelope("ANSWER", new Answer("", Optional.of(new Answer.Refusal(kind, "code", "why")))));
        }
        return lines;
    }

    private static String envelope(String name, Object content) throws ReflectiveOperationException {
        return line(name, type -> Messages.of(type, NUMBER, Json.write(content)));
    }

    /// Looks the type up by its name, because the compiler would put today's constant into the writer.
    private static String line(String name, Function<Byte, byte[]> message) throws ReflectiveOperationException {
        return name + "\t"
                + HexFormat.of()
                        .formatHex(message.apply(
                                Messages.class.getDeclaredField(name).getByte(null)));
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named(FIXTURE);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void eachIsWrittenAndReadAsBefore(Path fixture) throws Exception {
        List<String> today = messages();
        for (String line : Files.readAllLines(fixture)) {
            assertTrue(today.contains(line), line);
            String[] cells = line.split("\t", 2);
            Class<?> envelope = Map.of("QUESTION", Relay.Question.class, "ANSWER", Answer.class)
                    .get(cells[0]);
            if (envelope != null) {
                assertEquals(
                        line,
                        envelope(
                                cells[0], Json.read(Messages.text(HexFormat.of().parseHex(cells[1])), envelope)));
            }
        }
    }
}
