package dev.hypha.durable;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/// The tests of the API once more, on PostgreSQL.
@Tag("process")
class OnPostgresTest {
    @Nested
    class Submit extends SubmitTest {
        @Override
        TestDatabase newDatabase() throws Exception {
            return TestDatabase.postgres();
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
}
