package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.store.Inbox;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Closes the inbox of a workflow, and notices a loop that tries this in vain because of a message that it never
/// receives. Used by the function's thread.
///
/// A loop that waits or has steps may yet come to read the message, so it only gets a warning. One that does neither
/// would store rows at full speed for ever, so its inbox is closed. Tries that are replayed count too.
final class InboxClosing {
    private static final int IDLE_TRIES_MAX = 100;

    private final Parent parent;

    /// Those in which the function has found nothing since it last got anything.
    private final Set<String> emptyTopics = new TreeSet<>();

    /// The tries since it last got anything, or first looked at a topic.
    private int tries;

    /// The last of these, between which it has only looked without waiting.
    private int idleTries;

    /// What [Parent#namedOperations] is if the function has done no more than that since its last try.
    private int operationsIfIdle;

    InboxClosing(Parent parent) {
        this.parent = parent;
    }

    /// Notes a wait that has ended.
    ///
    /// @param gotAnything false for `awaitFirst`, which may find the same event in each turn
    void waited(List<String> topics, Duration timeout, boolean gotAnything) {
        if (gotAnything) {
            emptyTopics.clear();
        }
        if (gotAnything || emptyTopics.addAll(topics)) {
            tries = 0;
            idleTries = 0;
        }
        operationsIfIdle += timeout.isPositive() ? 0 : 1;
    }

    boolean close() throws InterruptedException {
        parent.requireRepeatable("closeInbox");
        parent.run().throwIfStopped();
        tries++;
        idleTries = parent.namedOperations() == operationsIfIdle ? idleTries + 1 : 0;
        operationsIfIdle = parent.namedOperations();
        // The text is part of the format.
        return parent.journal()
                .ask(
                        "the closing of the inbox",
                        Boolean.class,
                        true,
                        Optional.empty(),
                        in -> close(in.store().inbox()));
    }

    private boolean close(Inbox inbox) {
        Run run = parent.run();
        long seq = run.runId().seq();
        if (inbox.close(seq)) {
            return true;
        }
        boolean hasClosed = idleTries >= IDLE_TRIES_MAX && inbox.closeFor(seq, emptyTopics);
        if (hasClosed || isTimeToWarn()) {
            inbox.unreadBeside(seq, emptyTopics)
                    .ifPresent(message -> run.warnings().strayMessage(run.claim(), message, emptyTopics, hasClosed));
        }
        return hasClosed;
    }

    /// At the 4th try, the 16th, the 64th and so on.
    private boolean isTimeToWarn() {
        return tries > 1 && Integer.bitCount(tries) == 1 && Integer.numberOfTrailingZeros(tries) % 2 == 0;
    }
}
