package dev.hypha.distribution;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/// Makes the volumes of pods as folders, in the way of a kubelet.
record Volumes(Overlay overlay, Path folder) {
    /// Issues new certificates with the documented script.
    void issue(List<String> pods) throws InterruptedException {
        Programs.run(
                Stream.concat(Stream.of(Overlay.FOLDER.resolve("certificates"), folder.resolve("keys")), pods.stream())
                        .toArray());
    }

    /// Mounts the volumes of a pod below its root, or updates them. Only claims outlive that root.
    void mount(Workload workload, String pod, Path root) throws Exception {
        for (Yaml mount : workload.container().list("volumeMounts")) {
            Path place = Path.of(root + mount.text("mountPath"));
            Files.createDirectories(place.getParent());
            Yaml volume = workload.pod().named("volumes", mount.text("name")).orElse(null);
            if (volume == null) {
                claim(place, mount.text("name") + "-" + pod);
            } else if (volume.has("persistentVolumeClaim")) {
                claim(place, volume.text("persistentVolumeClaim.claimName"));
            } else if (volume.has("secret")) {
                Overlay secrets = new Overlay(Files.readString(folder.resolve("keys/secrets.yaml")));
                Map<String, String> files =
                        secrets.get("Secret", volume.text("secret.secretName")).map("data");
                files.replaceAll((_, text) -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
                project(place, files, volume.number("secret.defaultMode"));
            } else if (volume.has("csi")) {
                project(place, CsiDriver.issue(folder, volume.map("csi.volumeAttributes"), pod), 0440);
            } else if (volume.has("configMap") && !volume.has("configMap.optional")) {
                Map<String, String> files =
                        overlay.get("ConfigMap", volume.text("configMap.name")).map("data");
                files.replaceAll((_, text) -> below(root, text));
                project(place, files, 0644);
            }
        }
    }

    /// Moves the absolute paths in a text below a pod's root.
    static String below(Path root, String text) {
        return text.replaceAll("(?<=^| )/", Matcher.quoteReplacement(root + "/"));
    }

    private void claim(Path place, String name) throws IOException {
        if (!Files.exists(place)) {
            Files.createSymbolicLink(place, Files.createDirectories(folder.resolve("claims/" + name)));
        }
    }

    /// Writes a new folder, switches the link `..data` to it, and deletes the old one.
    static void project(Path place, Map<String, String> files, int mode) throws Exception {
        Path fresh = Files.createTempDirectory(Files.createDirectories(place), "..");
        for (var file : files.entrySet()) {
            Files.setAttribute(Files.writeString(fresh.resolve(file.getKey()), file.getValue()), "unix:mode", mode);
            if (!Files.isSymbolicLink(place.resolve(file.getKey()))) {
                Files.createSymbolicLink(place.resolve(file.getKey()), Path.of("..data", file.getKey()));
            }
        }
        Path data = place.resolve("..data");
        Path old = Files.exists(data) ? data.toRealPath() : null;
        Files.move(
                Files.createSymbolicLink(place.resolve("..data_tmp"), fresh.getFileName()),
                data,
                StandardCopyOption.ATOMIC_MOVE);
        if (old != null) {
            Programs.run("rm", "-rf", old);
        }
    }
}
