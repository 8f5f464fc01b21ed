package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointException.Kind;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/// Tests for the behaviour of a [CheckpointStore] on a server when the server fails. An implementation extends this
/// class and provides a server that can be killed.
public abstract class CheckpointServerFaultsContract {
    /// A checkpoint.
    protected static final CheckpointKey KEY = new CheckpointKey("job", 1, "state");

    /// Another checkpoint.
    protected static final CheckpointKey OTHER = new CheckpointKey("job", 2, "state");

    private static final Duration GIVEN_UP_WITHIN = Duration.ofSeconds(40);

    /// For subclasses.
    protected CheckpointServerFaultsContract() {}

    /// Opens a store on the server.
    ///
    /// @param options additional or changed options: names and values alternately
    /// @return the store, which the test closes
    protected abstract CheckpointStore open(String... options);

    /// Ends the server's process at once.
    ///
    /// @throws Exception if that fails
    protected abstract void kill() throws Exception;

    /// Starts the server again, with the data that it had.
    ///
    /// @throws Exception if that fails
    protected abstract void restart() throws Exception;

    /// Makes the server hang: connections stay open, but nothing is read or answered. Tests that need this are
    /// skipped unless it is overridden.
    ///
    /// @throws Exception if that fails
    protected void hang() throws Exception {
        Assumptions.abort("this server cannot be made to hang");
    }

    /// Lets the server continue after [#hang].
    ///
    /// @throws Exception if that fails
    protected void goOn() throws Exception {}

    /// Creates a small piece of state.
    ///
    /// @param value the content, which distinguishes it from others
    /// @return a byte
    protected static ByteBuffer bytes(int value) {
        return ByteBuffer.wrap(new byte[] {(byte) value});
    }

    /// Runs an action that must be refused.
    ///
    /// @param kind the expected kind of refusal
    /// @param action the action that must be refused
    /// @return the refusal
    protected static CheckpointException refusal(Kind kind, Runnable action) {
        CheckpointException refusal = assertThrows(CheckpointException.class, action::run);
        assertEquals(kind, refusal.kind(), refusal::getMessage);
        return refusal;
    }

    /// Opens a store with a wrong option and checks the refusal. The message must not contain the secret
    /// `hidden`.
    ///
    /// @param name the name of the option
    /// @param value the value of the option
    /// @param problem the expected text in the refusal
    protected final void assertNamed(String name, String value, String problem) {
        String message = String.valueOf(
                refusal(Kind.CONFIGURATION, () -> open(name, value)).getMessage());
        assertTrue(message.contains(problem), message);
        assertFalse(message.contains("hidden"), message);
    }

    /// The piece is larger than all buffers between client and server, so writing it has to wait.
    @Test
    void aLargePieceIsNotWrittenForEverToAServerThatHangs() throws Exception {
        ByteBuffer large = ByteBuffer.allocate(CheckpointStore.CONTENT_BYTES_MAX / 2);
        try (CheckpointStore store = open("namespace", "hanging")) {
            store.save(KEY, bytes(1));
            hang();
            try {
                assertTimeoutPreemptively(GIVEN_UP_WITHIN, () -> {
                    refusal(Kind.UNAVAILABLE, () -> store.save(KEY, large));
                    refusal(Kind.UNAVAILABLE, () -> store.saveAll(Map.of(KEY, large, OTHER, large)));
                });
            } finally {
                goOn();
            }
            assertEquals(Optional.of(bytes(1)), store.load(KEY));
        }
    }

    @Test
    void aDeadServerIsToldAndAllIsThereAfterItsReturn() throws Exception {
        String[] options = {"namespace", "dead", "timeout", "300ms"};
        try (CheckpointStore store = open(options)) {
            store.save(KEY, bytes(1));
            assertTrue(store.create(OTHER, bytes(2)));
            kill();
            try {
                CheckpointKey later = new CheckpointKey("job", 3, "state");
                refusal(Kind.UNAVAILABLE, () -> store.save(KEY, bytes(9)));
                refusal(Kind.UNAVAILABLE, () -> store.saveAll(Map.of(KEY, bytes(9), OTHER, bytes(9))));
                refusal(Kind.UNAVAILABLE, () -> store.create(later, bytes(9)));
                refusal(Kind.UNAVAILABLE, () -> store.load(KEY));
                refusal(Kind.UNAVAILABLE, () -> store.list("job"));
                refusal(Kind.UNAVAILABLE, () -> store.scopes(""));
                refusal(Kind.UNAVAILABLE, () -> store.delete(List.of(KEY)));
                refusal(Kind.UNAVAILABLE, () -> open(options));
            } finally {
                restart();
            }
            assertEquals(Map.of(KEY, bytes(1), OTHER, bytes(2)), store.loadAll(List.of(KEY, OTHER)));
            assertEquals(List.of(KEY, OTHER), store.list("job"));
        }
    }
}
