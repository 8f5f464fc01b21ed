package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Describes the pod of a worker: the user's template, with what the options say and what it leaves open. Its first
/// container only waits, since the worker comes through `kubectl exec`, whose streams reach no log.
///
/// @param yaml the text of `--pod-template`
/// @param image that of `--image`
/// @param size that of `--cpus` and `--memory`
public record PodTemplate(Optional<String> yaml, Optional<String> image, WorkerSize size) {
    static final String CPUS = "GRANTED_CPUS";
    static final String MEMORY = "GRANTED_MEMORY";
    static final String PRIVATE_FOLDER = "/hypha-run";

    /// The file with the id of the worker's keeper.
    static final String KEEPER = PRIVATE_FOLDER + "/.keeper";

    /// Kubernetes sends SIGTERM only to this shell. It then ends with success, because a Job replaces failed pods only
    /// after growing pauses.
    private static final String WAIT = """
            stop() {
                read -r keeper <%s && kill "$keeper" && while kill -0 "$keeper"; do sleep 0.2 || sleep 1; done
                exit 0
            } 2>/dev/null
            trap stop TERM
            while :; do sleep 3600 & wait; done
            """.formatted(KEEPER);

    private static final int USER = 10_001;

    /// The part `template` of the Job.
    Json build() throws InterruptedException {
        Json given = yaml.isPresent() ? TemplateFile.read(yaml.get()) : Json.empty();
        Json metadata = Json.empty()
                .set("labels", given.object("metadata").object("labels").fields())
                .set(
                        "annotations",
                        given.object("metadata").object("annotations").fields());
        metadata.object("labels").setIfMissing("app.kubernetes.io/name", "hypha-run");
        Json spec = given.object("spec");
        if (spec.objects("containers").isEmpty()) {
            spec.append("containers", Json.empty().fields());
        }
        Json worker = spec.objects("containers").getFirst();
        fill(worker);
        mountEmptyFolder(spec, worker, "hypha-run", PRIVATE_FOLDER);
        mountEmptyFolder(spec, worker, "hypha-tmp", "/tmp"); // a policy may make the root read-only
        restrict(worker.object("securityContext"), spec.object("securityContext"));
        spec.set("restartPolicy", "Never")
                .setIfMissing("automountServiceAccountToken", spec.has("serviceAccountName"))
                .setIfMissing("enableServiceLinks", false);
        return Json.empty().set("metadata", metadata.fields()).set("spec", spec.fields());
    }

    private void fill(Json container) {
        image.ifPresent(it -> container.set("image", it));
        container.fields().remove("args");
        container
                .setIfMissing("name", "worker")
                .setIfMissing("image", "eclipse-temurin:" + Runtime.version().feature() + "-jre")
                .set("command", List.of("sh", "-c", WAIT))
                .setIfMissing("workingDir", PRIVATE_FOLDER);
        if (container.objects("env").stream()
                .noneMatch(each -> each.text("name").equals("HOME"))) {
            container.append("env", Map.of("name", "HOME", "value", PRIVATE_FOLDER));
        }
        Json resources = container.object("resources");
        request(resources, "cpu", size.cpus().map(String::valueOf), "1");
        request(resources, "memory", size.memory().map(bytes -> Math.ceilDiv(bytes, 1 << 20) + "Mi"), "2Gi");
        container.append("env", granted(CPUS, resources, "cpu")).append("env", granted(MEMORY, resources, "memory"));
    }

    private static void mountEmptyFolder(Json spec, Json container, String volume, String path) {
        if (container.objects("volumeMounts").stream()
                .noneMatch(each -> each.text("mountPath").matches(path + "/?"))) {
            spec.append("volumes", Map.of("name", volume, "emptyDir", Map.of()));
            container.append("volumeMounts", Map.of("name", volume, "mountPath", path));
        }
    }

    /// Adds what the Pod Security level `restricted` demands, as far as the template leaves it open.
    private static void restrict(Json own, Json ofPod) {
        String user = own.has("runAsUser") ? own.text("runAsUser") : ofPod.text("runAsUser");
        if (!own.has("runAsNonRoot") && !ofPod.has("runAsNonRoot") && !user.equals("0")) {
            own.set("runAsNonRoot", true);
            if (user.isEmpty()) {
                own.set("runAsUser", USER);
                if (!ofPod.has("runAsGroup")) {
                    own.setIfMissing("runAsGroup", USER);
                }
            }
        }
        if (!ofPod.has("seccompProfile")) {
            own.setIfMissing("seccompProfile", Map.of("type", "RuntimeDefault"));
        }
        if (!own.text("privileged").equals("true") && !user.equals("0")) {
            own.setIfMissing("allowPrivilegeEscalation", false);
            own.object("capabilities").setIfMissing("drop", List.of("ALL"));
        }
    }

    /// A variable with the container's limit, or with its request if it has none.
    private static Map<String, Object> granted(String variable, Json resources, String name) {
        String resource = (resources.object("limits").has(name) ? "limits." : "requests.") + name;
        return Map.of("name", variable, "valueFrom", Map.of("resourceFieldRef", Map.of("resource", resource)));
    }

    /// Sets the limit too, which a quota may demand.
    private static void request(Json resources, String name, Optional<String> asked, String otherwise) {
        List<Json> both = List.of(resources.object("requests"), resources.object("limits"));
        if (asked.isPresent() || both.stream().noneMatch(each -> each.has(name))) {
            both.forEach(each -> each.set(name, asked.orElse(otherwise)));
        }
    }
}
