package dev.hypha.distribution;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The speed goal of `hypha run --kubernetes`.
@OnlyInTrial
@Tag("trial")
@Tag("timed")
class KubernetesSpeedTest extends RunFixture {
    private static final int ROUNDS = 5;
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: plain}
            spec:
              securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
              containers:
                - name: plain
                  image: %s
                  command: [sleep, "600"]
                  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            """.formatted(KubernetesUser.IMAGE);

    @Test
    void hostsOnKubernetesGiveTheFirstResultWithinTwiceAPodsStartAndAFirstRunOverSsh() throws Exception {
        KubernetesCluster cluster = closeAtEnd(new KubernetesCluster(folder));
        cluster.importJre(KubernetesUser.IMAGE);
        KubernetesUser user = new KubernetesUser(cluster, "team", folder);
        finish(run("--workers", 1, PROBE)); // compiles it

        double[] ratios = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            double pod = secondsToStartAPod(user);
            String newHost = "host-" + round;
            host(newHost, "");
            double ssh = secondsToFirstResult(List.of(), "--ssh-config", "ssh_config", "--ssh", newHost);
            double kubernetes = secondsToFirstResult(user.onOwnMachine(), "--kubernetes", 1);
            Await.value(() -> user.list("jobs,pods"), List::isEmpty);
            System.out.printf(
                    Locale.ROOT,
                    "a pod starts in %.2f s; the first result takes %.2f s over SSH, and %.2f s on Kubernetes%n",
                    pod,
                    ssh,
                    kubernetes);
            ratios[round] = kubernetes / (pod + ssh);
        }
        Arrays.sort(ratios);
        Trial.limit("the first result on Kubernetes, relative to a pod's start and SSH", ratios[ROUNDS / 2], 2);
    }

    private double secondsToStartAPod(KubernetesUser user) throws Exception {
        Path pod = Files.writeString(folder.resolve("pod.yaml"), POD);
        long begun = System.nanoTime();
        user.admin("create", "--filename", pod);
        user.admin("wait", "--for=condition=Ready", "pod/plain");
        double seconds = Trial.secondsSince(begun);
        user.admin("delete", "pod/plain", "--now");
        return seconds;
    }

    private double secondsToFirstResult(List<String> machine, Object... options) throws Exception {
        prefix.clear();
        prefix.addAll(machine);
        long begun = System.nanoTime();
        ChildJvm probe = run(join(new Object[] {PROBE}, options));
        ask(probe, "property user.name");
        double seconds = Trial.secondsSince(begun);
        finish(probe);
        return seconds;
    }
}
