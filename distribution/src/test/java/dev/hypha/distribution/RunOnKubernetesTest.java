package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `hypha run --kubernetes` from a machine that reaches only the API server. Each test has its own [KubernetesUser].
@Tag("trial")
class RunOnKubernetesTest extends SchedulerSuite {
    private static final AtomicInteger USERS = new AtomicInteger();
    private static KubernetesCluster cluster;

    private KubernetesUser user;

    @BeforeAll
    static void startCluster(@TempDir Path parent) throws Exception {
        cluster = new KubernetesCluster(parent);
        cluster.importJre(KubernetesUser.IMAGE);
    }

    @AfterAll
    static void stopCluster() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void addUser() throws Exception {
        user = new KubernetesUser(cluster, "team-" + USERS.incrementAndGet(), folder);
        // The pods of a failed test would take the room of the next one.
        closeAtEnd(() -> user.admin("delete", "jobs,pods", "--all", "--now"));
    }

    @Override
    List<String> onUsersMachine() {
        return user.onOwnMachine();
    }

    @Override
    List<Object> workers(int count) {
        return List.of("--kubernetes", count);
    }

    @Override
    List<String> leftOnHosts() throws InterruptedException {
        return user.list("jobs,pods");
    }

    @Override
    void cutUsersLink() throws InterruptedException {
        cluster.cutUsersLink(true);
        closeAtEnd(() -> cluster.cutUsersLink(false));
    }

    @Override
    void blockBetweenHosts() throws InterruptedException {
        cluster.blockBetweenPods(true);
        closeAtEnd(() -> cluster.blockBetweenPods(false));
    }

    @Override
    int room() throws InterruptedException {
        return Math.min(super.room(), Integer.parseInt(allocatable("cpu")));
    }

    @Override
    Object[] roomForTwo() throws InterruptedException {
        long megabytes = Long.parseLong(allocatable("memory").replace("Ki", "")) / 1024;
        return new Object[] {"--memory=" + megabytes * 2 / 5 + "MB"};
    }

    private static String allocatable(String resource) throws InterruptedException {
        return cluster.kubectl("get", "nodes", "--output=jsonpath={.items[0].status.allocatable." + resource + "}");
    }

    @Override
    String lackOfRoom() {
        return "Insufficient";
    }

    @Override
    long machines() throws InterruptedException {
        return user.admin("get", "pods", "--output=jsonpath={range .items[*]}{.status.phase}{\"\\n\"}{end}")
                .lines()
                .filter(phase -> !phase.isBlank() && !phase.equals("Succeeded"))
                .count();
    }

    @Override
    void evict() throws Exception {
        user.evict(Await.value(() -> user.list("pods"), pods -> pods.size() == 1)
                .getFirst()
                .replace("pod/", ""));
    }

    @Test
    @Tag("long")
    void hostsConvertObjectsByThemselvesWhileTheStoreRestartsAndOneIsReplaced() throws Exception {
        BucketServer store = closeAtEnd(new BucketServer(folder.resolve("store"), cluster.onNode()));
        cluster.expose(store.port);
        variables.putAll(store.variables(KubernetesCluster.NODE));
        Path in = Files.createDirectory(folder.resolve("in"));
        long bytes = writeNoise(in.resolve("x in parts"), 70_000_000);
        for (int i = 0; i < 12; i++) {
            bytes += writeNoise(in.resolve("-" + i + " a+b%20c&d?e#f"), 5_000_000);
        }
        Path edits = Files.createDirectory(folder.resolve("edits"));
        Files.writeString(in.resolve("notes"), "tea");
        Files.writeString(edits.resolve("notes"), "rum");
        store.copy(in, "s3://hypha/in");
        Path pausing = Files.writeString(
                folder.resolve("Compress.java"),
                Files.readString(BucketRunTest.SAMPLE)
                        .replace("String out =", "IO.readln(\"listed\\n\"); String out ="));
        ChildJvm run = start(2, "--common", "s3://hypha/tmp", pausing, "s3://hypha/in", "s3://hypha/out");

        run.await("listed");
        store.copy(edits, "s3://hypha/in");
        tell(run, "");
        Await.until(run::output, () -> store.count("s3://hypha/out/.remembered/result-files") >= 4);
        store.restart();

        assertHas(
                run.endsWith(1),
                "13 succeeded",
                "s3://hypha/in/notes was replaced",
                "failed: file=s3://hypha/in/notes");
        assertTrue(cluster.usersBytesAt(store.port) < bytes / 100, cluster.usersBytesAt(store.port) + " bytes");
        Files.delete(in.resolve("notes"));
        store.assertCompressed(in, "s3://hypha/out");
        assertEquals(0, store.count("s3://hypha/tmp"));
    }

    private static int writeNoise(Path file, int bytes) throws IOException {
        byte[] content = new byte[bytes];
        new Random(file.getFileName().hashCode()).nextBytes(content);
        Files.write(file, content);
        return bytes;
    }

    @Test
    @Tag("long")
    void hostsWithAWrongImageAreRefused() throws Exception {
        assertRefused(errands(2, "--image", "registry.invalid/jre:25"), "registry.invalid/jre:25", "--image");
    }

    @Test
    @Tag("long")
    void hostsAreRefusedWithoutTheRightToCreateJobs() throws Exception {
        user.revoke("jobs");

        assertRefused(errands(2), "cannot create resource \"jobs\"", "ask for these");
    }

    @Test
    @Tag("long")
    void hostsAreRefusedWithoutTheRightToExec() throws Exception {
        user.revoke("exec");

        assertRefused(errands(2), "pods/exec", "ask for these");
    }

    @Test
    @Tag("long")
    void hostsAreRefusedByAFullQuota() throws Exception {
        limitPods(0);

        assertRefused(errands(2), "exceeded quota", "few-pods");
    }

    @Test
    @Tag("long")
    void hostsWithinAQuotaRunTheBatchWithoutTheOthers() throws Exception {
        limitPods(1);
        ChildJvm errands = errands(3);

        errands.await("exceeded quota");
        assertThumbnailsEqualThoseOfAPlainLoop(errands);
        finish(errands);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsReplaceAPodWhoseSidecarOutlastsTheWorker() throws Exception {
        Path template = Files.writeString(folder.resolve("pod.yaml"), """
                spec:
                  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
                  containers:
                    - name: worker
                    - name: proxy
                      image: %s
                      command: [sh, -c, 'trap exit TERM; sleep 3600 & wait']
                      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """.formatted(KubernetesUser.IMAGE));
        ChildJvm errands = errandsOnAll(1, "--pod-template=" + template);

        user.admin("exec", user.list("pods").getFirst(), "--container=worker", "--", "sh", "-c", "kill 1");

        errands.await("the worker is back");
        assertEquals(worker(1), ask(errands, "anywhere"));
        finish(errands);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsTakeTheirJavaFromAnInitContainer() throws Exception {
        ChildJvm probe = start(1, "--java-image=" + KubernetesUser.IMAGE, PROBE);

        assertEquals("[/hypha-java]", ask(probe, "property java.home"));
        finish(probe);
        assertNothingIsLeft();
    }

    private void limitPods(int count) throws InterruptedException {
        user.admin("create", "quota", "few-pods", "--hard=pods=" + count);
        user.admin("wait", "quota/few-pods", "--for=jsonpath={.status.used.pods}=0");
    }

    @Test
    @Tag("long")
    void hostsRunACallOnceAlthoughKubectlIsKilled() throws Exception {
        ChildJvm errands = errandsOnAll(1);
        List<String> pods = user.list("pods");
        ask(errands, "hold-once");
        errands.await("a call is held");

        List<ProcessHandle> carriers = usersNetwork().processes().stream()
                .filter(process -> Network.commandOf(process).matches("(?s)\\S*kubectl .*\\bexec .*"))
                .toList();
        assertNotEquals(List.of(), carriers);
        carriers.forEach(ProcessHandle::destroyForcibly);
        errands.await("has resumed");

        assertHas(ask(errands, "release"), "Success");
        assertEquals(pods, user.list("pods"));
        assertFalse(finish(errands).contains("is lost"), errands::output);
        assertEquals(1, linesWith(errands, "a call is held"), errands::output);
        assertNothingIsLeft();
    }

    @Test
    @Tag("long")
    void hostsArePodsOfTheTemplateInTheNamedContextAndNamespace() throws Exception {
        runAsUser("kubectl", "config", "set-context", "other", "--cluster=test", "--user=admin", "--namespace=none");
        runAsUser("kubectl", "config", "unset", "current-context");
        Path template = Files.writeString(folder.resolve("pod.yaml"), """
                metadata:
                  labels: {team: maps}
                spec:
                  containers:
                    - name: worker
                      env: [{name: REGION, value: north}]
                      securityContext: {readOnlyRootFilesystem: true}
                """);

        ChildJvm errands = errandsOnAll(
                1, "--context=other", "--namespace=" + user.namespace, "--pod-template=" + template, "--memory=600MB");

        assertEquals("[north]", ask(errands, "variable REGION"));
        assertEquals("[true]", ask(errands, "share 1000"));
        assertEquals(
                "1 600Mi",
                user.admin(
                        "get",
                        "pods",
                        "--selector=team=maps,app.kubernetes.io/name=hypha-run",
                        "--output=jsonpath={..spec.containers[0].resources.requests['cpu', 'memory']}"));
        assertEquals("", user.admin("logs", user.list("pods").getFirst()), "no key may reach the pod's log");
        finish(errands);
        assertNothingIsLeft();
    }
}
