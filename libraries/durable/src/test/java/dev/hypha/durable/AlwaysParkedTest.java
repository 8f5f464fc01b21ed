package dev.hypha.durable;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/// The tests of workflows once more, with each parent leaving memory at each wait.
@Tag("large")
class AlwaysParkedTest {
    @Nested
    class Parents extends ParentsTest {
        Parents() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Replay extends ReplayTest {
        Replay() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Undo extends UndoTest {
        Undo() {
            waitingBytes = 0;
        }
    }

    @Nested
    class LongWaits extends LongWaitsTest {
        LongWaits() {
            waitingBytes = 0;
        }
    }

    @Nested
    class StoppedWaits extends StoppedWaitsTest {
        StoppedWaits() {
            waitingBytes = 0;
        }
    }

    @Nested
    class StoredFailures extends StoredFailuresTest {
        StoredFailures() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Recovery extends RecoveryTest {
        Recovery() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Limits extends LimitsTest {
        Limits() {
            waitingBytes = 0;
        }
    }

    @Nested
    class ReleasedParents extends ReleasedParentsTest {
        ReleasedParents() {
            waitingBytes = 0;
        }
    }

    @Nested
    class ReleasedWorkflows extends ReleasedWorkflowsTest {
        ReleasedWorkflows() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Inbox extends InboxTest {
        Inbox() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Replies extends RepliesTest {
        Replies() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Unread extends UnreadTest {
        Unread() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Messages extends MessagesTest {
        Messages() {
            waitingBytes = 0;
        }
    }

    @Nested
    class ChangedCode extends ChangedCodeTest {
        ChangedCode() {
            waitingBytes = 0;
        }
    }

    @Nested
    class CheckedReplays extends ReplayCheckTest {
        CheckedReplays() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Continued extends ContinuedTest {
        Continued() {
            waitingBytes = 0;
        }
    }

    @Nested
    class SecondTry extends SecondTryTest {
        SecondTry() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Idle extends IdleTimeTest {
        Idle() {
            waitingBytes = 0;
        }
    }

    @Nested
    class DeletedSagas extends DeletedSagasTest {
        DeletedSagas() {
            waitingBytes = 0;
        }
    }

    @Nested
    class Sagas extends SagasTest {
        Sagas() {
            waitingBytes = 0;
        }
    }

    @Nested
    class ProgressTimeouts extends ProgressTimeoutTest {
        ProgressTimeouts() {
            waitingBytes = 0;
        }
    }
}
