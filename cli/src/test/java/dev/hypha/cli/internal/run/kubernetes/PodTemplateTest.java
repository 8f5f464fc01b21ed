package dev.hypha.cli.internal.run.kubernetes;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import dev.hypha.cli.internal.support.JsonObject;
import dev.hypha.testkit.internal.Installed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// kubectl reads the templates, and asks no server for that.
@Tag("process")
class PodTemplateTest {
    private static final WorkerSize NO_SIZE = new WorkerSize(Optional.empty(), Optional.empty());

    @BeforeEach
    void needKubectl() {
        assumeTrue(Installed.program("kubectl").isPresent(), "this test needs kubectl");
    }

    private static JsonObject build(String yaml, WorkerSize size) throws InterruptedException {
        return new PodTemplate(Optional.of(yaml), Optional.empty(), Optional.empty(), size).build();
    }

    @Test
    void optionsOverrideTheTemplateWhichOverridesTheDefaults() throws InterruptedException {
        JsonObject pod = build("""
                apiVersion: v1
                kind: Pod
                metadata: {name: mine, labels: {team: photos}}
                spec:
                  restartPolicy: Always
                  serviceAccountName: reader
                  securityContext: {runAsNonRoot: yes}
                  volumes: [{name: keys, secret: {secretName: keys, defaultMode: 0440}}]
                  containers:
                    - name: main
                      image: ffmpeg-java
                      args: [--help]
                      resources: {limits: {cpu: 2, memory: 3Gi, nvidia.com/gpu: 1}}
                    - {name: proxy, image: proxy}
                """, new WorkerSize(Optional.of(8), Optional.empty()));

        JsonObject spec = pod.object("spec");
        JsonObject worker = spec.objects("containers").getFirst();
        assertEquals(
                Map.of("team", "photos", "app.kubernetes.io/name", "hypha-run"),
                pod.object("metadata").object("labels").fields());
        assertEquals(
                List.of("Never", "true"),
                List.of(spec.text("restartPolicy"), spec.text("automountServiceAccountToken")));
        assertEquals(
                Map.of("runAsNonRoot", true), spec.object("securityContext").fields());
        assertEquals("288", spec.objects("volumes").getFirst().object("secret").text("defaultMode"));
        assertEquals(
                List.of("main", "ffmpeg-java", ""),
                List.of(worker.text("name"), worker.text("image"), worker.text("args")));
        assertEquals(
                Map.of("cpu", "8"),
                worker.object("resources").object("requests").fields());
        assertEquals(
                Map.of("cpu", "8", "memory", "3Gi", "nvidia.com/gpu", 1),
                worker.object("resources").object("limits").fields());
        assertEquals(
                Map.of("name", "proxy", "image", "proxy"),
                spec.objects("containers").getLast().fields());
    }

    @Test
    void aPartOfASecurityContextKeepsTheOtherDefaults() throws InterruptedException {
        JsonObject worker = workerOf("""
                spec:
                  securityContext: {fsGroup: 2000}
                  containers: [{securityContext: {readOnlyRootFilesystem: true}}]
                """);

        assertEquals(
                Map.of(
                        "readOnlyRootFilesystem",
                        true,
                        "runAsNonRoot",
                        true,
                        "runAsUser",
                        10_001,
                        "runAsGroup",
                        10_001,
                        "seccompProfile",
                        Map.of("type", "RuntimeDefault"),
                        "allowPrivilegeEscalation",
                        false,
                        "capabilities",
                        Map.of("drop", List.of("ALL"))),
                worker.object("securityContext").fields());
    }

    @ParameterizedTest
    @ValueSource(strings = {"runAsUser: 0", "runAsUser: 1000", "runAsNonRoot: true"})
    void aTemplateThatSpeaksOfTheUserChoosesIt(String field) throws InterruptedException {
        JsonObject security =
                workerOf("spec: {securityContext: {" + field + "}}").object("securityContext");

        assertEquals("", security.text("runAsUser"));
        assertEquals(field.endsWith("1000"), security.has("runAsNonRoot"));
    }

    @Test
    void aWorkerIsToldItsLimitOrElseItsRequest() throws InterruptedException {
        JsonObject worker = workerOf(
                "spec: {containers: [{resources: {requests: {cpu: 2, memory: 256Mi}, limits: {memory: 4Gi}}}]}");

        assertEquals(
                List.of("requests.cpu", "limits.memory"),
                worker.objects("env").stream()
                        .filter(each -> each.has("valueFrom")
                                && each.object("valueFrom").has("resourceFieldRef"))
                        .map(each -> each.object("valueFrom")
                                .object("resourceFieldRef")
                                .text("resource"))
                        .toList());
    }

    private static JsonObject workerOf(String yaml) throws InterruptedException {
        return build(yaml, NO_SIZE).object("spec").objects("containers").getFirst();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spec: \n  nodeSelector: {disk: ssd}",
                "# for the batch\r\n---\r\nspec:\r\n  nodeSelector: {disk: ssd}\r\n",
                "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"spec\": {\"nodeSelector\": {\"disk\": \"ssd\"}}}",
                "{\"spec\": {\"nodeSelector\": {\"disk\": \"ssd\"}}}",
                "apiVersion: v1\nkind: PodTemplate\ntemplate: {spec: {nodeSelector: {disk: ssd}}}",
                "apiVersion: batch/v1\nkind: Job\nspec: {template: {spec: {nodeSelector: {disk: ssd}}}}"
            })
    void aPartOfAPodOrAnObjectWithATemplateWillDo(String yaml) throws InterruptedException {
        assertEquals(
                Map.of("disk", "ssd"),
                build(yaml, NO_SIZE).object("spec").object("nodeSelector").fields());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nodeSelector: {disk: ssd}",
                "metadata: {labels: {a: b}}\nnodeSelector: {disk: ssd}",
                "spec: [",
                "spec:\n  containers:\n    name: worker\n    image: mine",
                "apiVersion: v1\nkind: Pod\nspec: {}\n---\napiVersion: v1\nkind: Pod\nspec: {}"
            })
    void whatWouldBeIgnoredIsRefused(String yaml) {
        assertHas(
                assertThrows(LaunchException.class, () -> build(yaml, NO_SIZE)).getMessage(),
                "--pod-template cannot be used");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/tmp", "/data"})
    void theLimitOfEphemeralStorageDoesNotCoverAClaim(String mountPath) throws InterruptedException {
        JsonObject pod = build("""
                apiVersion: v1
                kind: Pod
                metadata: {name: mine}
                spec:
                  volumes: [{name: large, persistentVolumeClaim: {claimName: large}}]
                  containers:
                    - name: main
                      resources: {limits: {ephemeral-storage: 1Gi}}
                      volumeMounts: [{name: large, mountPath: %s}]
                """.formatted(mountPath), NO_SIZE);

        assertEquals(
                !mountPath.equals("/tmp"),
                pod.object("spec").objects("containers").getFirst().objects("env").stream()
                        .anyMatch(each -> each.text("name").equals(PodTemplate.DISK)));
    }
}
