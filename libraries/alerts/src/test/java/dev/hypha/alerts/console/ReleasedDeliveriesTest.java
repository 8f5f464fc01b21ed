package dev.hypha.alerts.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// After an upgrade, a receiver gets the ended alerts that a console of a release still owed it, and no others.
@Timeout(240)
class ReleasedDeliveriesTest {
    private static final CheckpointKey STATE = new CheckpointKey("alerts/shop", 0, "alerts");
    private static final String LONG_AGO = "2000";
    private static final String RECENT = "2200";

    private static ClusterRuntime node;

    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    @TempDir
    Path folder;

    @BeforeAll
    static void startNode() {
        node = ClusterRuntime.builder()
                .cluster("shop")
                .listen("tcp://127.0.0.1:0")
                .start();
    }

    @AfterAll
    static void stopNode() {
        node.close();
    }

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        startNode();
        new ReleasedDeliveriesTest().write(Path.of(arguments[0]));
        System.exit(0);
    }

    private void write(Path fixtures) throws Exception {
        try (Webhook webhook = new Webhook()) {
            folder = Fixtures.scratch();
            raiseAndEnd("before its time", Optional.empty());
            Files.write(fixtures.resolve("no-receiver.json"), stored());
            raiseAndEnd("confirmed", Optional.of(webhook));
            Files.write(fixtures.resolve("receiver-added.json"), stored());

            folder = Fixtures.scratch();
            raiseAndEnd("confirmed", Optional.of(webhook));
            webhook.status = 503;
            raiseAndEnd("missed", Optional.of(webhook));
            Files.write(fixtures.resolve("receiver-down.json"), stored());

            folder = Fixtures.scratch();
            raiseAndEnd("missed", Optional.of(webhook));
            Files.write(fixtures.resolve("receiver-never-up.json"), stored());
        }
    }

    private String settings(Optional<Webhook> receiver) {
        return receiver.map(it -> "receivers: [{webhook: '" + it.url() + "'}]\n")
                        .orElse("") + "store: {path: '" + folder.toAbsolutePath() + "'}";
    }

    /// Runs a console for the time of one alert.
    private void raiseAndEnd(String title, Optional<Webhook> receiver) {
        Optional<Webhook> working = receiver.filter(it -> it.status == 200);
        try (TestConsole console = new TestConsole(node, failing, settings(receiver))) {
            failing.add(title);
            console.await(title, "open");
            working.ifPresent(it -> Await.until(() -> it.confirmed().contains(title + " open")));
            failing.clear();
            console.await(title, "ended");
            working.ifPresent(_ -> Await.until(() -> new String(stored(), UTF_8)
                    .contains(console.await(title, "ended").path("id").asText() + "/" + nameOf(receiver.orElseThrow())
                            + "\":\"ended\"")));
        }
    }

    private String nameOf(Webhook receiver) {
        return AlertSettings.parse(settings(Optional.of(receiver)))
                .receivers()
                .getFirst()
                .name();
    }

    private CheckpointStore store() {
        return AlertSettings.parse(settings(Optional.empty())).openStore();
    }

    private byte[] stored() {
        try (CheckpointStore store = store()) {
            ByteBuffer state = store.load(STATE).orElseThrow();
            byte[] bytes = new byte[state.remaining()];
            state.get(bytes);
            return bytes;
        }
    }

    /// Moves a fixture to another year, and to the port of a new webhook.
    private void restore(Path fixture, String year, Webhook receiver) throws IOException {
        String state = Files.readString(fixture)
                .replaceAll("\"\\d{4}(?=-\\d\\d-\\d\\dT)", "\"" + year)
                .replaceAll("webhook 127.0.0.1 \\(\\w+\\)", nameOf(receiver));
        try (CheckpointStore store = store()) {
            store.save(STATE, ByteBuffer.wrap(state.getBytes(UTF_8)));
        }
    }

    /// What a webhook gets before a new alert, which is sent after all that have ended.
    private List<String> sentTo(Webhook receiver) {
        failing.add("new");
        try (TestConsole _ = new TestConsole(node, failing, settings(Optional.of(receiver)))) {
            Await.until(() -> receiver.confirmed().contains("new open"));
        }
        return receiver.confirmed().stream()
                .takeWhile(it -> !it.equals("new open"))
                .toList();
    }

    private List<String> sentAfterUpgrade(Path fixture, String year) throws IOException {
        try (Webhook webhook = new Webhook()) {
            restore(fixture, year, webhook);
            return sentTo(webhook);
        }
    }

    static List<Path> down() throws IOException {
        return Fixtures.named("receiver-down.json");
    }

    static List<Path> neverUp() throws IOException {
        return Fixtures.named("receiver-never-up.json");
    }

    static List<Path> added() throws IOException {
        return Fixtures.named("receiver-added.json");
    }

    static List<Path> withoutReceiver() throws IOException {
        return Fixtures.named("no-receiver.json");
    }

    @ParameterizedTest
    @MethodSource("down")
    void aReceiverGetsWhatItHasMissedHoweverOldThatIs(Path fixture) throws IOException {
        assertEquals(List.of("missed ended"), sentAfterUpgrade(fixture, LONG_AGO));
    }

    @ParameterizedTest
    @MethodSource("neverUp")
    void aReceiverThatHasNeverAnsweredGetsARecentAlert(Path fixture) throws IOException {
        assertEquals(List.of("missed ended"), sentAfterUpgrade(fixture, RECENT));
    }

    @ParameterizedTest
    @MethodSource("added")
    void aReceiverThatWasAddedGetsNothingFromBeforeItsTime(Path fixture) throws IOException {
        assertEquals(List.of(), sentAfterUpgrade(fixture, RECENT));
    }

    @ParameterizedTest
    @MethodSource("neverUp")
    void aNewReceiverGetsNoOldAlert(Path fixture) throws IOException {
        try (Webhook former = new Webhook();
                Webhook added = new Webhook()) {
            // The mark `owed` of another receiver shows that no alert lacks its own, so even a recent one stays unsent.
            restore(fixture, Files.readString(fixture).contains("\"owed\"") ? RECENT : LONG_AGO, former);
            assertEquals(List.of(), sentTo(added));
        }
    }

    @ParameterizedTest
    @MethodSource("withoutReceiver")
    void onlyTheFieldMarksOwedKeepsARecentAlertFromANewReceiver(Path fixture) throws IOException {
        assertEquals(List.of(), sentAfterUpgrade(fixture, RECENT));

        Path unmarked = Files.writeString(
                folder.resolve("unmarked.json"), Files.readString(fixture).replace(",\"marksOwed\":true", ""));
        folder = Files.createDirectory(folder.resolve("second"));
        assertEquals(List.of("before its time ended"), sentAfterUpgrade(unmarked, RECENT));
    }

    @Test
    void aNewReceiverGetsNoRecentAlertThatTodaysCodeHasStored() throws IOException {
        raiseAndEnd("before its time", Optional.empty());
        try (Webhook added = new Webhook()) {
            assertEquals(List.of(), sentTo(added));
        }
    }
}
