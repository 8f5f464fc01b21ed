package dev.hypha.processes.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.Catalogue;
import dev.hypha.spi.ProcessClass;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChildVariablesTest {
    private static final ChildVariables VARIABLES = new ChildVariables(new ProcessClass("Ocr", 1, 1, List.of()) {
        @Override
        public Catalogue catalogue() {
            throw new AssertionError();
        }

        @Override
        public List<String> environment() {
            return List.of(
                    "CUDA_VISIBLE_DEVICES={gpu}", "UNIT=$1={gpu}", "MKL_NUM_THREADS=7", "LIBS=/opt/[0-9]{3}:${LIBS}");
        }

        @Override
        public boolean limitsThreads() {
            return true;
        }
    });

    private static Map<String, String> ofChild(Map<String, String> ofNode, Map<String, List<Integer>> units) {
        Map<String, String> all = new HashMap<>(ofNode);
        VARIABLES.addTo(all, 2, units);
        return all;
    }

    @Test
    void threadsFollowTheProcessorsAndACallWithoutUnitsSeesNoDevice() {
        assertEquals(
                Map.of(
                        "CUDA_VISIBLE_DEVICES",
                        "",
                        "UNIT",
                        "$1=",
                        "LIBS",
                        "/opt/[0-9]{3}:",
                        "MKL_NUM_THREADS",
                        "7",
                        "OMP_NUM_THREADS",
                        "2",
                        "OMP_THREAD_LIMIT",
                        "2",
                        "OPENBLAS_NUM_THREADS",
                        "2"),
                ofChild(Map.of(), Map.of()));
    }

    @Test
    void theNodesOwnThreadsAndDevicesApply() {
        assertEquals(
                Map.of(
                        "CUDA_VISIBLE_DEVICES",
                        "6",
                        "UNIT",
                        "$1=1",
                        "LIBS",
                        "/opt/[0-9]{3}:/lib",
                        "MKL_NUM_THREADS",
                        "7",
                        "OMP_NUM_THREADS",
                        "8"),
                ofChild(
                        Map.of("LIBS", "/lib", "OMP_NUM_THREADS", "8", "CUDA_VISIBLE_DEVICES", "4,6"),
                        Map.of("gpu", List.of(1))));
    }
}
