package dev.hypha.testkit.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.SharedStore.Leader;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/// What every [SharedStore] does. The test of a store extends this class.
@Timeout(120)
public abstract class SharedStoreContract {
    private static final Duration LONG = Duration.ofMinutes(2);

    private final String namespace = "n" + UUID.randomUUID();
    private final List<SharedStore> opened = new ArrayList<>();

    /// For subclasses.
    protected SharedStoreContract() {}

    /// Opens the store, as another node would.
    protected abstract SharedStore open(String inNamespace);

    private SharedStore store() {
        opened.add(open(namespace));
        return opened.getLast();
    }

    @AfterEach
    void closeStores() {
        opened.forEach(SharedStore::close);
    }

    private static byte[] bytes(Object text) {
        return text.toString().getBytes(UTF_8);
    }

    private static List<String> texts(List<byte[]> entries) {
        return entries.stream().map(entry -> new String(entry, UTF_8)).toList();
    }

    @Test
    void theFirstFoundingStays() throws IOException {
        assertArrayEquals(bytes("first"), store().found(bytes("first")));
        assertArrayEquals(bytes("first"), store().found(bytes("second")));
    }

    @Test
    void onlyTheLeaderWritesAndOnlyTheNextIndex() throws IOException {
        SharedStore.Log log = store().log("1");
        SharedStore.Log other = store().log("1");
        assertEquals(new SharedStore.Head(Optional.empty(), 0, Optional.empty()), log.head());
        Leader first = log.lead("a~1", LONG).orElseThrow();
        assertEquals(Optional.empty(), other.lead("b~1", LONG));

        assertFalse(log.append(first, 2, bytes("gap")));
        assertTrue(log.append(first, 1, bytes("one")));
        assertFalse(log.append(first, 1, bytes("again")));
        assertFalse(log.append(new Leader("b~1", first.term()), 2, bytes("stranger")));
        assertTrue(log.renew(first, LONG));

        log.resign(first);
        Leader second = other.lead("b~1", LONG).orElseThrow();
        log.resign(first);
        assertTrue(second.term() > first.term());
        assertFalse(log.append(first, 2, bytes("deposed"))
                || log.renew(first, LONG)
                || log.putPart(first, "s", 0, bytes("x"))
                || log.commitSnapshot(first, "s", bytes("x"), 9));
        assertEquals(new SharedStore.Head(Optional.of(second), 1, Optional.empty()), log.head());
        assertEquals(List.of("one"), texts(other.read(1)));
        assertEquals(0, store().log("10").head().last());
    }

    @Test
    void aLeadershipEndsWithoutRenewal() throws Exception {
        SharedStore.Log log = store().log("0");
        Leader first = log.lead("a~1", Duration.ofMillis(200)).orElseThrow();

        Eventually.await(() -> log.head().leader().isEmpty());
        assertFalse(log.renew(first, LONG) || log.append(first, 1, bytes("late")));
    }

    @Test
    void aSnapshotDeletesEarlierEntriesAndOtherSnapshots() throws IOException {
        SharedStore.Log log = store().log("0");
        Leader leader = log.lead("a~1", LONG).orElseThrow();
        for (int index = 1; index <= 12; index++) {
            assertTrue(log.append(leader, index, bytes(index)));
        }
        byte[] large = new byte[1_000_000];
        new Random(1).nextBytes(large);
        assertTrue(log.append(leader, 13, large));
        for (String snapshot : List.of("1-a", "12-a", "12-ab", "2-a")) {
            assertTrue(log.putPart(leader, snapshot, 0, snapshot.equals("12-a") ? large : bytes("old")));
        }

        assertTrue(log.commitSnapshot(leader, "12-a", bytes("manifest"), 9));

        assertArrayEquals(bytes("manifest"), log.head().manifest().orElseThrow());
        assertArrayEquals(large, log.part("12-a", 0).orElseThrow());
        for (String snapshot : List.of("1-a", "12-ab", "2-a")) {
            assertEquals(Optional.empty(), log.part(snapshot, 0));
        }
        assertEquals(List.of(), log.read(8));
        assertEquals(List.of("9", "10", "11", "12"), texts(log.read(9).subList(0, 4)));
        assertArrayEquals(large, log.read(13).getFirst());
        assertEquals(List.of(), log.read(14));
    }

    /// Checks a store that keeps notes.
    protected void assertKeepsNotes() throws Exception {
        SharedStore store = store();
        assertEquals(Optional.empty(), store.note("time-0"));
        store.putNote("time-0", bytes("first"));
        Eventually.await(() -> store.note("time-0").orElseThrow().age().isPositive());

        long begun = System.nanoTime();
        store().putNote("time-0", bytes("second"));
        SharedStore.Note note = store.note("time-0").orElseThrow();

        assertArrayEquals(bytes("second"), note.content());
        assertTrue(note.age().minusMillis(1).toNanos() <= System.nanoTime() - begun, "a note is never too old");
    }

    /// Checks the message of a refusal, which must not show the password `sesame`.
    protected static void assertRefused(String expected, Executable action) {
        String message = String.valueOf(assertThrows(Exception.class, action).getMessage());
        assertTrue(message.contains(expected) && !message.contains("sesame"), message);
    }

    /// Lets OpenSSL write a certificate for 127.0.0.1 that is its own root, as `own.crt` and `own.key`.
    protected static void certify(Path folder) throws IOException, InterruptedException {
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /O=test"
                + " -addext subjectAltName=IP:127.0.0.1 -keyout own.key -out own.crt";
        ChildJvm.start(new ProcessBuilder(command.split(" ")).directory(folder.toFile()))
                .endsWith(0);
    }
}
