package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Taint;
import dev.hypha.testkit.internal.Await;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The tests of the API once more, on PostgreSQL.
@Tag("process")
class OnPostgresTest {
    @Nested
    class Submit extends SubmitTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }

        @Test
        void aCallIsNotStartedIfItsNodeWasCordonedDuringItsClaim() throws Exception {
            start();
            passTurn(); // creates the tables
            database.sql("CREATE TABLE gate (id int)");
            database.sql(
                    "CREATE FUNCTION pass() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM 1 FROM gate; RETURN NEW; END'");
            database.sql(
                    "CREATE TRIGGER pass BEFORE UPDATE ON $queue FOR EACH ROW WHEN (NEW.state = 'running') EXECUTE FUNCTION pass()");
            try (Connection connection = database.source().getConnection();
                    Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute("LOCK TABLE gate");
                durable.submit("id", ScriptsCalls.once("a"));
                Await.until(() -> database.count("pg_locks WHERE relation = 'gate'::regclass AND NOT granted") > 0);
                runtime.taint(runtime.self().id(), Taint.noSchedule("hypha.dev/cordoned"));
            }
            Await.until(() -> database.count("$queue WHERE token = 0 OR state = 'running'") == 0);
            assertEquals(0, scripts.starts("a"));
            runtime.taint(runtime.self().id());
            assertEquals("a done", join("id"));
        }
    }

    @Nested
    class Recovery extends RecoveryTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Parents extends ParentsTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Limits extends LimitsTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Replay extends ReplayTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Undo extends UndoTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class LongWaits extends LongWaitsTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class ParkedStoppedWaits extends StoppedWaitsTest {
        ParkedStoppedWaits() {
            waitingBytes = 0;
        }

        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class ParkedStoredFailures extends StoredFailuresTest {
        ParkedStoredFailures() {
            waitingBytes = 0;
        }

        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Inbox extends InboxTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Replies extends RepliesTest {
        @Test
        void aMessageCommitsTogetherWithTheHoldOnItsReply() throws Exception {
            start();
            durable.submit("account", BankCalls.account(0), Start.after(FOR_EVER));
            submitParent("transfer", RepliesTest::transfer);
            awaitRest("transfer", "awaits the reply");
            assertEquals(
                    database.sql("SELECT xmin FROM $waits WHERE kind = 'message'"),
                    database.sql("SELECT xmin FROM $waits WHERE kind = 'asker'"));
        }

        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Unread extends UnreadTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Messages extends MessagesTest {
        @Test
        void aMessageThatIsRepeatedInAnOldSnapshotCountsOnce() throws Exception {
            start();
            scripts.define(
                    "new",
                    () -> signal("look")
                            + durable.receive("a", "a", String.class, Duration.ZERO)
                                    .isPresent() + " "
                            + durable.awaitFirst("b", Duration.ZERO, Event.message("b"))
                                    .isPresent() + " " + durable.closeInbox());
            List<String> topics = List.of("a", "b", "c");
            submitParent("id", () -> {
                for (String each : topics) {
                    durable.receive(each, each, String.class, FOR_EVER);
                }
                return durable.continueAsNew(repeatable("new"));
            });
            try (Connection connection = database.source().getConnection()) {
                connection.setAutoCommit(false);
                connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
                TestDatabase.sql(connection, "SELECT 1 FROM $calls");
                topics.forEach(each -> durable.send("id", each, "1", "tea"));
                awaitReason("id", "'look'");
                topics.forEach(each -> durable.in(connection).send("id", each, "1", "tea"));
                connection.commit();
            }
            durable.signal("id", "look", "");
            assertEquals("false false true", join("id"));
        }

        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class ChangedCode extends ChangedCodeTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class CheckedReplays extends ReplayCheckTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Continued extends ContinuedTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class SecondTry extends SecondTryTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Idle extends IdleTimeTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class DeletedSagas extends DeletedSagasTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class Sagas extends SagasTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class KeyedState extends KeyedStateTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }

    @Nested
    class ProgressTimeouts extends ProgressTimeoutTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
        }
    }
}
