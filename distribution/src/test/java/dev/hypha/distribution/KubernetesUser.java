package dev.hypha.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A user with a namespace of their own, which enforces the Pod Security level `restricted`, and with only the rights
/// that `hypha run` needs there.
final class KubernetesUser {
    /// The default of `hypha run`.
    static final String IMAGE = "eclipse-temurin:25-jre";

    final String namespace;
    private final KubernetesCluster cluster;
    private final Path folder;
    private final Path kubeconfig;

    /// Creates them, and writes their configuration into a folder. Its context `test` has their namespace.
    KubernetesUser(KubernetesCluster cluster, String namespace, Path folder) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.namespace = namespace;
        this.folder = folder;
        String rights = Stream.of(
                        right("jobs", "batch", "jobs", "create, get, patch, delete"),
                        right("pods", "", "pods", "get, list"),
                        right("exec", "", "pods/exec", "create, get"),
                        right("events", "", "events", "list"))
                .reduce("", String::concat);
        admin("create", "--filename", write(namespaceWithAccount(namespace) + rights));
        String token = admin("create", "token", "ann").strip();
        kubeconfig = write(Files.readString(cluster.kubeconfig())
                .replaceFirst("token: \"\\w+\"", "token: \"" + token + "\"")
                .replace("user: admin}", "user: admin, namespace: " + namespace + "}"));
    }

    private static String namespaceWithAccount(String name) {
        return """
                apiVersion: v1
                kind: Namespace
                metadata: {name: %1$s, labels: {pod-security.kubernetes.io/enforce: restricted}}
                ---
                apiVersion: v1
                kind: ServiceAccount
                metadata: {name: ann, namespace: %1$s}
                """.formatted(name);
    }

    private static String right(String name, String group, String resource, String verbs) {
        return """
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: %1$s}
                rules: [{apiGroups: ["%2$s"], resources: [%3$s], verbs: [%4$s]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: %1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %1$s}
                subjects: [{kind: ServiceAccount, name: ann}]
                """.formatted(name, group, resource, verbs);
    }

    private Path write(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "kubernetes", ".yaml"), text);
    }

    /// The words before a command of this user, on a machine that reaches only the API server.
    List<String> onOwnMachine() {
        return Stream.concat(cluster.onUsersMachine().stream(), Stream.of("KUBECONFIG=" + kubeconfig))
                .toList();
    }

    /// Runs `kubectl` as the administrator, in the user's namespace.
    String admin(Object... words) throws InterruptedException {
        return cluster.kubectl(RunFixture.join(words, "--namespace", namespace));
    }

    /// Takes the rights for `jobs`, `pods`, `exec` or `events` away.
    void revoke(String right) throws InterruptedException {
        admin("delete", "rolebinding", right);
    }

    /// The objects of some kinds, each as `kind/name`.
    List<String> list(String kinds) throws InterruptedException {
        return admin("get", kinds, "--output=name").lines().toList();
    }

    /// Asks the eviction API to end a pod, as the drain of a node does.
    void evict(String pod) throws IOException, InterruptedException {
        Path eviction = write("""
                {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"}}""".formatted(pod));
        String address = "/api/v1/namespaces/%s/pods/%s/eviction".formatted(namespace, pod);
        cluster.kubectl("create", "--raw", address, "--filename", eviction);
    }
}
