package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.mix.EventFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A reader of `docs/deployment.md`: one Bash in an unpacked archive, on a machine that reaches only the API server. A
/// command that fails ends the test.
final class Operator implements AutoCloseable {
    private final KubernetesCluster cluster;
    private final Path home;
    private final Terminal shell;

    /// @param folder gets the archive, and all that the page puts beside it
    Operator(KubernetesCluster cluster, Path folder) throws IOException, InterruptedException {
        this.cluster = cluster;
        home = unpack(folder);
        // The machine's own crontab must stay as it is.
        Path crontab = Files.writeString(
                Files.createDirectory(folder.resolve("stand-ins")).resolve("crontab"),
                "#!/bin/sh\ncd '%s'\nif [ $1 = -l ]; then cat crontab; else cat >crontab; fi\n".formatted(folder));
        assertTrue(crontab.toFile().setExecutable(true));
        Files.createFile(folder.resolve("crontab"));
        ProcessBuilder bash = command("bash -e -o pipefail");
        bash.environment().put("PATH", crontab.getParent() + File.pathSeparator + System.getenv("PATH"));
        shell = new Terminal(bash);
    }

    private static Path unpack(Path folder) throws InterruptedException {
        Programs.run("cp", "-R", Programs.HOME, folder.resolve("hypha"));
        return folder.resolve("hypha");
    }

    /// Builds images with the archive's Dockerfiles, and loads them into the cluster: `hypha:local`, the page's
    /// `spelling:1`, and `work:1` with the functions of these tests. Only their base is not the public one.
    static void buildImages(KubernetesCluster cluster, Path folder) throws Exception {
        Path home = unpack(folder);
        MavenBundle.publish(folder.resolve("hypha-" + MavenBundle.VERSION + "-maven"));
        Path work = folder.resolve("work");
        Programs.install(work);
        Files.copy(home.resolve("samples/lib/programs.jar"), work.resolve("functions/programs.jar"));
        Files.writeString(work.resolve("Dockerfile"), """
                FROM hypha:local
                COPY functions /opt/hypha/functions
                ENV %s=%s
                # Up to ten JVMs share this machine, and the optimizing compiler would not pay off.
                ENV JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1
                """.formatted(EventFiles.VARIABLE, WebApplication.EVENTS));

        List<String> shell = Stream.concat(
                        Stream.of("bash", "-e", "-o", "pipefail", "-s"),
                        KubernetesCluster.printJreImage("eclipse-temurin:25-jre").stream()
                                .map(String::valueOf))
                .toList();
        ProcessBuilder bash = MavenBundle.command(folder.resolve("repository"), home, shell.toArray(String[]::new));
        bash.environment().keySet().removeIf(name -> name.startsWith("DOCKER_"));
        bash.environment().putAll(Map.of("DOCKER_HOST", cluster.dockerHost(), "DOCKER_CONFIG", folder + "/docker"));
        DeploymentPage page = DeploymentPage.section("Your own functions");
        try (Terminal terminal = new Terminal(bash)) {
            terminal.sh("\"$@\" | docker load; deploy/image/build; docker build -t work:1 ../work");
            terminal.sh(page.blocks("sh").getFirst());
            terminal.sh(page.commands().replaceAll("(?s).*\n(docker build [^&]*)&&.*", "$1"));
        }
        cluster.load("docker", "--host", cluster.dockerHost(), "save", "hypha:local", "spelling:1", "work:1");
    }

    /// Runs commands, and returns their output.
    String sh(String commands) throws IOException, InterruptedException {
        return shell.sh(commands);
    }

    /// Another program on the same machine.
    ///
    /// @param words separated by spaces, which no shell reads
    ProcessBuilder command(String words) {
        return Programs.builder(Stream.concat(cluster.onUsersMachine().stream(), Stream.of(words.split(" ", -1)))
                        .toList())
                .directory(home.toFile());
    }

    /// Adds text to a file, whose path begins in the archive.
    void append(String file, String text) throws IOException {
        Files.writeString(home.resolve(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /// Follows the page up to its first overlay, defines `operate`, and copies the manifests to `../cluster`. Their
    /// image is `work:1`.
    void prepare() throws IOException, InterruptedException {
        List<String> blocks = DeploymentPage.section("Kubernetes").blocks("sh");
        sh(blocks.getFirst().substring(0, blocks.getFirst().indexOf("kubectl apply -k")));
        sh(blocks.get(1).lines().findFirst().orElseThrow());
        sh("cp -r deploy/kubernetes ../cluster");
        sh(
                "sed -i '1i images: [{name: hypha, newName: work, newTag: \"1\"}]' ../cluster/overlays/*/kustomization.yaml");
    }

    /// Applies an overlay of `../cluster`, and waits until its pods are ready.
    void apply(String overlay) throws IOException, InterruptedException {
        sh("kubectl apply -k ../cluster/overlays/" + overlay);
        awaitRollout();
    }

    void awaitRollout() throws IOException, InterruptedException {
        sh("kubectl -n hypha rollout status --timeout=10m statefulset,deployment");
    }

    /// The status with which a pod answers a probe, or 000 if it does not.
    String probe(String pod, String path) throws InterruptedException {
        return onNode("curl -s -o /dev/null -m 30 -w '%{http_code}' 'http://" + addressOf(pod) + ":9464" + path + "'");
    }

    /// What OpenSSL shows of the certificate at a port of a pod.
    String certificateAt(String pod, int port) throws InterruptedException {
        return onNode("openssl s_client -connect " + addressOf(pod) + ":" + port + " </dev/null");
    }

    private String addressOf(String pod) throws InterruptedException {
        return cluster.kubectl("get", "--namespace=hypha", "pod", pod, "--output=jsonpath={.status.podIP}");
    }

    private String onNode(String command) throws InterruptedException {
        return Programs.attempt(Stream.concat(cluster.onNode().stream(), Stream.of("sh", "-c", command))
                        .toArray())
                .output();
    }

    /// Where this JVM finds what the workers have at `/data`.
    Path sharedFiles() throws InterruptedException {
        return cluster.filesOf("hypha", "hypha-data");
    }

    @Override
    public void close() {
        shell.close();
    }
}
