package dev.hypha.durable.internal.data;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.annotations.DistributedFunction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The stored forms of a time limit and of its failure, which must stay readable.
class StoredTimeLimitTest {
    @DistributedFunction
    static void convert() {}

    @Test
    void olderWorkersFindTheLimitAsATimeout() {
        String stored = "{\"timeout\":\"PT5S\",\"timeLimit\":\"PT5S\"}";
        Call<Void> bare = StoredTimeLimitTestCalls.convert();
        assertEquals(stored, StoredOptions.write(bare.timeLimit(Duration.ofSeconds(5)), List.of()));
        Call<Void> read = StoredOptions.read(stored).applyTo(bare);
        assertEquals(Optional.of(Duration.ofSeconds(5)), read.timeLimit());
        assertEquals(Optional.empty(), read.timeout());
    }

    @Test
    void theFailureKeepsItsStack() {
        String stored = """
                {"kind":"timed-out","code":"RUNNING","text":"PT5S","thrown":{"type":"","message":"","superclasses":[],\
                "givenUp":false,"frames":[{"type":"Pdf","method":"parse","file":"Pdf.java","line":7}],"cause":null,\
                "suppressed":[]}}""";
        Failure read = StoredFailure.read(stored);
        assertHas(read.message(), "time limit of PT5S at Pdf.parse(Pdf.java:7)");
        assertEquals(stored, StoredFailure.write(read));
    }
}
