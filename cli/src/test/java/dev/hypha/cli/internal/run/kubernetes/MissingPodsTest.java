package dev.hypha.cli.internal.run.kubernetes;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each list has a pod that is not running, so nothing asks `kubectl` for events.
class MissingPodsTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final Messages messages = new Messages(new PrintStream(said, true, UTF_8));
    private final Kubectl kubectl = new Kubectl(Optional.empty(), Optional.empty());
    private final PodTemplate template = new PodTemplate(
            Optional.empty(), Optional.empty(), Optional.empty(), new WorkerSize(Optional.empty(), Optional.empty()));
    private long nanos;
    private final MissingPods missing =
            new MissingPods(new RunJob("job", 1, template, kubectl, Duration.ZERO, messages), messages, () -> nanos);

    private static Pod pod(String name, String status) {
        String text = "{'metadata': {'name': '" + name + "'}, 'status': " + status + "}";
        return new Pod(Kubectl.parse(text.replace('\'', '"')), "worker");
    }

    private boolean isHopelessAfterAMinute(List<Pod> pods) throws InterruptedException {
        for (int look = 0; look < 12; look++) {
            missing.explain(pods, 1, kubectl);
            nanos += Duration.ofSeconds(5).toNanos();
        }
        try {
            missing.throwIfHopeless();
            return false;
        } catch (LaunchException e) {
            return true;
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ErrImagePull               | unexpected status: 503 Service Unavailable | false
            ImagePullBackOff           | Back-off pulling image                     | false
            ErrImagePull               | docker.io/library/tols:1: not found        | true
            ErrImagePull               | pull access denied                         | true
            ErrImagePull               | lookup registry.invalid: no such host      | true
            InvalidImageName           | invalid reference format                   | true
            CreateContainerConfigError | secret keys is missing                     | true
            """)
    void onlyACauseThatStaysEndsTheRun(String reason, String message, boolean isHopeless) throws Exception {
        Pod waiting = pod(
                "one",
                "{'containerStatuses': [{'name': 'worker', 'state': {'waiting': {'reason': '" + reason
                        + "', 'message': '" + message + "'}}}]}");

        assertEquals(isHopeless, isHopelessAfterAMinute(List.of(waiting)));
        assertEquals(1, said.toString(UTF_8).lines().count(), said::toString);
        assertHas(said.toString(UTF_8), message);
    }

    @Test
    void anInitContainerMayFailTwice() throws Exception {
        List<Pod> pods = new ArrayList<>();
        for (int failed = 1; failed <= 3; failed++) {
            pods.add(pod(
                    "pod-" + failed,
                    "{'phase': 'Failed', 'initContainerStatuses': [{'name': 'download',"
                            + " 'state': {'terminated': {'reason': 'Error', 'exitCode': 1}}}]}"));

            assertEquals(failed == 3, isHopelessAfterAMinute(pods));
        }
        assertHas(said.toString(UTF_8), "the container download has failed");
    }

    @Test
    void theWorkersContainerIsFoundByItsName() {
        Pod pod = pod(
                "one",
                "{'phase': 'Running', 'containerStatuses': [{'name': 'proxy', 'state': {'running': {}}},"
                        + " {'name': 'worker', 'state': {'terminated': {'reason': 'OOMKilled', 'exitCode': 137}}}]}");

        assertEquals(List.of(true, true), List.of(pod.hasEnded(), pod.isCountedByJob()));
        assertHas(pod.whyEnded().orElseThrow().reason(), "--memory");
    }
}
