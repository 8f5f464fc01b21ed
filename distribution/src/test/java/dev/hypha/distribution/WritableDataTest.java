package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The component for shares to which `fsGroup` does not apply.
@Tag("process")
class WritableDataTest {
    @Test
    void everyWorkerFirstGivesTheShareToItsUser(@TempDir Path folder) throws Exception {
        int groups = Overlay.render("autoscaled").workers().size();
        Programs.run("cp", "-R", Overlay.FOLDER, folder.resolve("cluster"));
        Path overlay = folder.resolve("cluster/overlays/autoscaled");
        Path file = overlay.resolve("kustomization.yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        + "  - ../../components/writable-data\nimages: [{name: hypha, newName: mine}]\n");

        List<Workload> workers = new Overlay(Programs.run("kubectl", "kustomize", overlay)).workers();

        assertEquals(groups, workers.size());
        for (Workload group : workers) {
            Yaml first = group.pod().list("initContainers").getFirst();
            Yaml mount = group.container().named("volumeMounts", "data").orElseThrow();
            String owner = group.pod().text("securityContext.runAsUser") + ":"
                    + group.pod().text("securityContext.runAsGroup");
            assertEquals(List.of(mount), first.list("volumeMounts"));
            assertEquals(
                    List.of("chown", owner, mount.text("mountPath")),
                    first.at("command").value());
            assertEquals(group.container().text("image"), first.text("image"));
        }
    }
}
