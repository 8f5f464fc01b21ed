package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoordinationReaderTest {
    @TempDir
    Path folder;

    private ClusterConfig load(String section, Map<String, String> environment) throws IOException {
        return ClusterConfig.load(
                Files.writeString(folder.resolve("node.yaml"), "coordination: {" + section + "}"), environment);
    }

    @Test
    void typedValuesGetTheirNormalForm() throws IOException {
        ClusterConfig.Observing read = load(
                        "algorithm: ' Raft', folder: data, listen: '127.0.0.1:7201', election-timeout: 500 MS",
                        Map.of("HYPHA_COORDINATION_MEMBERS", "\"a, b ,c,\""))
                .observation();
        assertEquals(
                List.of("raft", "a,b,c", "tcp://127.0.0.1:7201", "PT0.5S", "3"),
                Stream.of("algorithm", "members", "listen", "election-timeout", "replicas")
                        .map(key -> read.forServices().get("coordination." + key))
                        .toList());
        assertEquals(Map.of(), read.forListeners());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            algoritm: raft                                         | did you mean 'coordination.algorithm'
            folder: data                                           | needs coordination.algorithm
            algorithm: raft, expect: 3                             | needs coordination.folder
            algorithm: raft, folder: data                          | needs coordination.members
            algorithm: raft, folder: data, expect: 3, members: a   | or remove coordination.members
            algorithm: raft, folder: data, members: [a, a]         | names a node twice
            algorithm: raft, folder: data, members: 'tcp://a:1'    | not addresses
            algorithm: raft, folder: data, expect: 1, groups: 0    | from 1 to 256
            algorithm: single, folder: data                        | or use raft
            algorithm: single, members: [a, b]                     | name one
            proposal-timeout: 1h                                   | at most 10m
            """)
    void mistakesAreRefusedWithTheRemedy(String section, String remedy) {
        String message = assertThrows(ConfigException.class, () -> load(section, Map.of()))
                .getMessage();
        assertTrue(message.contains(remedy), message);
    }

    @Test
    void nodeDoesNotStartWithoutTheArtifactOrWithLocksOfItsOwn() {
        ClusterRuntimeBuilder node =
                ClusterRuntime.builder().listen("tcp://127.0.0.1:0").coordination(Map.of("algorithm", "single"));
        assertTrue(assertThrows(IllegalStateException.class, node::start)
                .getMessage()
                .contains("add dev.hypha:coordination"));
        node.discovery("file:" + folder.resolve("peers"));
        assertTrue(assertThrows(IllegalArgumentException.class, node::start)
                .getMessage()
                .contains("locks of its own"));
    }
}
