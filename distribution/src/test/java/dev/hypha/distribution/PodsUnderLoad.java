package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A batch, a stream and a held lock on the pods of an [Operator], from an application that is set up as the manual
/// says.
final class PodsUnderLoad implements AutoCloseable {
    private static final String RULE = """
              - name: web
                effect: allow
                principals: ["spiffe://hypha/client/web"]
                permissions: [call, read-state]
                functions: ["*"]
            """;
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: web}
            spec:
              terminationGracePeriodSeconds: 0
              securityContext: {runAsNonRoot: true, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
              containers:
                - name: web
                  image: work:1
                  command: [sleep, infinity]
                  resources: {requests: {cpu: 200m}}
                  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                  volumeMounts:
                    - {name: tls, mountPath: /etc/hypha/tls}
                    - {name: data, mountPath: /data}
              volumes:
                - {name: tls, secret: {secretName: web, defaultMode: 0440}}
                - {name: data, persistentVolumeClaim: {claimName: hypha-data}}
            """;

    final Terminal application;
    private final CountedViews stream;
    private final ChildJvm exits;

    /// Adds the application to the policy of `../cluster`, before that is applied.
    static void allow(Operator operator) throws IOException, InterruptedException {
        operator.append("../cluster/bases/cluster/policy.yaml", RULE);
    }

    /// Starts the load, and returns when all of it runs.
    PodsUnderLoad(Operator operator) throws Exception {
        DeploymentPage page = DeploymentPage.section("Applications");
        operator.sh(page.commands());
        operator.append("../web.yaml", page.blocks("yaml").getFirst() + "connect-timeout: 2m\n");
        operator.append("../pod.yaml", POD);
        operator.append("../views.yaml", CountedViews.JOB);
        operator.sh("""
                kubectl -n hypha create -f ../pod.yaml
                kubectl -n hypha wait --for=condition=Ready --timeout=2m pod/web
                kubectl -n hypha exec -i web -- tee /tmp/web.yaml <../web.yaml
                """);
        stream = new CountedViews(operator.sharedFiles());
        operator.sh("operate job submit /dev/stdin --detach <../views.yaml");
        exits = ChildJvm.start(operator.command(
                "kubectl -n hypha get pods --selector app.kubernetes.io/component=worker --watch --no-headers --output "
                        + "custom-columns=POD:.metadata.name,EXIT:.status.containerStatuses[0].state.terminated.exitCode,"
                        + "RESTARTS:.status.containerStatuses[0].restartCount"));
        application = new Terminal(operator.command("kubectl -n hypha exec -i web -- java -Xmx512m"
                + " -cp /opt/hypha/lib/*:/opt/hypha/functions/* " + WebApplication.class.getName() + " /tmp/web.yaml "
                + Trial.SEED));
        assertHas(application.ask("workers"), "hypha-");
        stream.awaitProgress();
    }

    /// Waits until the application knows exactly these workers, and the stream has published another result.
    void awaitRunningOn(List<String> workers) throws IOException {
        Await.value(
                () -> application.ask("workers").lines().toList(),
                answer -> answer.contains(String.join(" ", workers)));
        stream.awaitProgress();
    }

    /// Ends the load. Requires that no call failed or ran twice, that each count came once, that the lock was never
    /// lost, and that no container was restarted.
    ///
    /// @param ended the workers that must have ended meanwhile, with the exit code 0
    /// @return the last number that the holder of the lock has written to `shop/apples`
    String finish(List<String> ended) throws Exception {
        String report = application.ask("end");
        report.lines().filter(line -> line.startsWith("trial: ")).forEach(System.out::println);
        stream.finish();
        Set<String> unusual = exits.lines().stream()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.matches("\\S+ <none> (0|<none>)"))
                .collect(Collectors.toSet());
        assertEquals(
                ended.stream().map(pod -> pod + " 0 0").collect(Collectors.toSet()),
                unusual,
                "pod, exit code, restarts");
        return report.replaceAll("(?s).*counted to (\\d+).*", "$1");
    }

    @Override
    public void close() {
        application.close();
        stream.close();
        exits.close();
    }
}
