package dev.hypha.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.jobs.internal.JobRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The owner in the stored record of a stream.
class OwnerOfRecordTest {
    private static final String RECORD = """
            {"version":1,"type":"JobRecord","body":{"id":"views-00000001","plan":{"name":"views","spec":"{}",\
            "submission":"00000001","delivery":"AT_LEAST_ONCE","staffing":{"workers":1,"perNode":1,"selector":""},\
            "checkpoints":{"store":"memory","options":{}}},"state":"PAUSED","attempt":2,"attemptsBefore":1,\
            "submitted":"2026-01-01T00:00:00Z","end":null%s}}""";

    @Test
    void anOwnerKeepsItsForm() {
        String stored = RECORD.formatted(",\"owner\":[\"spiffe://shop/client/orders\"]");
        JobRecord job = StreamKind.STREAM.read(UTF_8.encode(stored));

        assertEquals(List.of("spiffe://shop/client/orders"), job.owner());
        assertEquals(stored, UTF_8.decode(StreamKind.STREAM.write(job)).toString());
    }

    @Test
    void anEarlierRecordHasNone() {
        assertEquals(
                List.of(),
                StreamKind.STREAM.read(UTF_8.encode(RECORD.formatted(""))).owner());
    }
}
