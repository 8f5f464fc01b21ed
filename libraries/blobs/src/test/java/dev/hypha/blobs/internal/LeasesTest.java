package dev.hypha.blobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeasesTest {
    private static final int BYTES = 5000;
    private static final byte[] CONTENT = new byte[BYTES];

    @TempDir
    Path folder;

    private long now;
    private BlobFiles files;
    private Leases leases;

    @BeforeEach
    void haveRoomForThree() {
        files = new BlobFiles(folder);
        leases = new Leases(files, 3 * BYTES, 3 * BYTES, () -> now);
    }

    @AfterEach
    void close() {
        files.close();
    }

    private static ValueKey key(String secret) {
        return ValueKey.of(secret, Digest.of(ByteBuffer.wrap(CONTENT)), BYTES, true);
    }

    private DraftValue written(String secret, boolean isKept) throws Refusal, IOException {
        DraftValue draft = leases.begin(key(secret), "owner", isKept);
        draft.content().write(0, CONTENT);
        assertTrue(draft.content().seal());
        return draft;
    }

    private void add(String secret, boolean isKept) throws Refusal, IOException {
        now++;
        assertTrue(leases.commit(written(secret, isKept), Duration.ofHours(1)).isPresent());
    }

    private String present(String secrets) {
        return String.join(
                "",
                Stream.of(secrets.split("", -1))
                        .filter(each -> leases.find(key(each).text()) != null)
                        .toList());
    }

    @Test
    void aFullDiskDropsOnlyUnusedSpareCopiesAndThenRefuses() throws Exception {
        add("a", true);
        add("b", false);
        add("c", false);
        assertThrows(Refusal.class, () -> add("d", true));
        now += Leases.IN_USE.toMillis();
        leases.find(key("b").text()).usedAt = now;
        add("d", true);
        assertThrows(Refusal.class, () -> add("e", true));
        assertEquals("abd", present("abcde"));
        add("e", false);
        assertEquals("ade", present("abcde"));
        assertEquals(3 * BYTES, leases.usedBytes());
    }

    @Test
    void aCopyThatArrivesAfterTheEndIsNotTaken() throws Exception {
        DraftValue late = written("a", true);
        leases.end(key("a"));
        assertEquals(Optional.empty(), leases.commit(late, Duration.ofHours(1)));
        assertFalse(Files.exists(late.content().file()));
        assertEquals(0, leases.usedBytes());
    }

    @Test
    void piecesMayArriveInAnyOrderButCannotChangeCheckedBytes() throws Exception {
        DraftValue draft = leases.begin(key("a"), "owner", true);
        draft.content().write(3000, new byte[2000]);
        draft.content().write(0, new byte[3000]);
        for (long offset : new long[] {-1, 0, BYTES, Long.MAX_VALUE}) {
            draft.content().write(offset, new byte[] {1});
        }
        assertTrue(draft.content().seal());
        assertEquals(draft.key().digest(), Digest.of(draft.content().file()));

        DraftValue half = leases.begin(key("b"), "owner", true);
        half.content().write(0, new byte[3000]);
        assertFalse(half.content().seal());
    }

    @Test
    void aKeyOfVersionOneIsRead() {
        String text = "1:2bb80d537b1da3e38bd30361aa855686:" + "ab".repeat(32) + ":12:file";
        assertEquals(ValueKey.of("secret", "ab".repeat(32), 12, true), ValueKey.parse(text));
        assertEquals(text, ValueKey.parse(text).text());
        assertFalse(ValueKey.parse(text).isOwnedBy(ValueKey.parse(text).id()));
    }
}
