package dev.hypha.coordination.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.state.Result;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {

    @ParameterizedTest
    @CsvSource({"xxx, [], 0", "xyx, [n1], 1", "xx-, [], 1", "---, [], 3", "xy-, [], 2", "xyz, [], 1"})
    void onlyAMajorityMakesAReplicaReloadAndMissingDigestsAreProblems(String digests, String diverged, int problems) {
        Map<NodeId, Reply> replies = new TreeMap<>();
        digests.chars()
                .forEach(each -> replies.put(
                        new NodeId("n" + replies.size()),
                        each == '-' ? Reply.failed("down") : Reply.of(new Result.Digested(1, "" + each))));
        ConsistencyReport.GroupCheck check = Comparison.compare(0, 1, replies);
        assertEquals(diverged, check.diverged().toString());
        assertEquals(problems, check.problems().size());
    }
}
