package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.workers.WorkerSize;
import dev.hypha.cli.internal.support.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Describes the pod of a worker: the user's template, with what the options say and what it leaves open. Its first
/// container only waits, since the worker comes through `kubectl exec`, whose streams reach no log.
///
/// @param yaml the text of `--pod-template`
/// @param image that of `--image`
/// @param javaImage that of `--java-image`
/// @param size that of `--cpus` and `--memory`
public record PodTemplate(Optional<String> yaml, Optional<String> image, Optional<String> javaImage, WorkerSize size) {
    static final String CPUS = "GRANTED_CPUS";
    static final String MEMORY = "GRANTED_MEMORY";
    static final String DISK = "GRANTED_DISK";
    static final String DISK_RESOURCE = "ephemeral-storage";
    static final String PRIVATE_FOLDER = "/hypha-run";

    /// The file with the id of the worker's keeper.
    static final String KEEPER = PRIVATE_FOLDER + "/.keeper";

    /// With the pod's uid, the file of a [PodExit].
    static final String EXIT = PRIVATE_FOLDER + "/.exit-";

    private static final String JAVA_FOLDER = "/hypha-java";

    private static final String COPY_JAVA = """
            home=${JAVA_HOME:-$(java -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java.home = //p')}
            [ -x "$home/bin/java" ] || { echo 'The image of --java-image has no Java.' >/dev/termination-log; exit 1; }
            cp -RL "$home"/* %s
            """.formatted(JAVA_FOLDER);

    /// Kubernetes sends SIGTERM only to this shell. It then ends with success, because a Job replaces failed pods only
    /// after growing pauses. Before it ends the Job, the other workers get time to finish, and the run to come
    /// back.
    private static final String WAIT = """
            stop() {
                read -r keeper <%1$s && kill "$keeper" && while kill -0 "$keeper"; do sleep 0.2 || sleep 1; done
                exit 0
            } 2>/dev/null
            trap stop TERM
            while :; do
                sleep 2 & wait
                read -r code 2>/dev/null <"%2$s$RUN_POD" || continue
                [ "$code" = 0 ] || { sleep 20 & wait; }
                [ ! -e "%2$s$RUN_POD" ] || exit "$code"
            done
            """.formatted(KEEPER, EXIT);

    private static final int USER = 10_001;

    /// The part `template` of the Job.
    JsonObject build() throws InterruptedException {
        JsonObject given = yaml.isPresent() ? TemplateFile.read(yaml.get()) : JsonObject.empty();
        JsonObject metadata = JsonObject.empty()
                .set("labels", given.object("metadata").object("labels").fields())
                .set(
                        "annotations",
                        given.object("metadata").object("annotations").fields());
        metadata.object("labels").setIfMissing("app.kubernetes.io/name", "hypha-run");
        JsonObject spec = given.object("spec");
        if (spec.objects("containers").isEmpty()) {
            spec.append("containers", JsonObject.empty().fields());
        }
        JsonObject worker = spec.objects("containers").getFirst();
        fill(worker);
        mountEmptyFolder(spec, worker, "hypha-run", PRIVATE_FOLDER);
        mountEmptyFolder(spec, worker, "hypha-tmp", "/tmp"); // a policy may make the root read-only
        grantDisk(spec, worker);
        restrict(worker.object("securityContext"), spec.object("securityContext"));
        javaImage.ifPresent(it -> bringJava(it, spec, worker));
        spec.set("restartPolicy", "Never")
                .setIfMissing("automountServiceAccountToken", spec.has("serviceAccountName"))
                .setIfMissing("enableServiceLinks", false);
        return JsonObject.empty().set("metadata", metadata.fields()).set("spec", spec.fields());
    }

    /// The name of the worker's container in a pod of [#build].
    static String containerOf(JsonObject pod) {
        return pod.object("spec").objects("containers").getFirst().text("name");
    }

    /// The image of that container, unless it is Hypha's choice.
    static Optional<String> imageOf(JsonObject pod) {
        return Optional.of(pod.object("spec").objects("containers").getFirst().text("image"))
                .filter(image -> !image.equals(defaultImage()));
    }

    static String defaultImage() {
        return "eclipse-temurin:" + Runtime.version().feature() + "-jre";
    }

    /// The init container has the worker's user and size, which a policy or a quota may demand.
    private static void bringJava(String image, JsonObject spec, JsonObject worker) {
        mountEmptyFolder(spec, worker, "hypha-java", JAVA_FOLDER);
        worker.append("env", Map.of("name", "GRANTED_JAVA", "value", JAVA_FOLDER));
        JsonObject copier = JsonObject.empty()
                .set("name", "hypha-java")
                .set("image", image)
                .set("command", List.of("sh", "-c", COPY_JAVA))
                .set("resources", worker.object("resources").fields())
                .set("securityContext", worker.object("securityContext").fields())
                .append("volumeMounts", Map.of("name", "hypha-java", "mountPath", JAVA_FOLDER));
        spec.append("initContainers", copier.fields());
    }

    private void fill(JsonObject container) {
        image.ifPresent(it -> container.set("image", it));
        container.fields().remove("args");
        container
                .setIfMissing("name", "worker")
                .setIfMissing("image", defaultImage())
                .set("command", List.of("sh", "-c", WAIT))
                .setIfMissing("workingDir", PRIVATE_FOLDER);
        if (container.objects("env").stream()
                .noneMatch(each -> each.text("name").equals("HOME"))) {
            container.append("env", Map.of("name", "HOME", "value", PRIVATE_FOLDER));
        }
        JsonObject resources = container.object("resources");
        request(resources, "cpu", size.cpus().map(String::valueOf), "1");
        request(resources, "memory", size.memory().map(bytes -> Math.ceilDiv(bytes, 1 << 20) + "Mi"), "2Gi");
        container.append("env", granted(CPUS, resources, "cpu")).append("env", granted(MEMORY, resources, "memory"));
        container.append(
                "env", Map.of("name", "RUN_POD", "valueFrom", Map.of("fieldRef", Map.of("fieldPath", "metadata.uid"))));
    }

    /// The limit of ephemeral storage covers temporary files, unless these are on a volume such as a claim.
    private static void grantDisk(JsonObject spec, JsonObject container) {
        List<String> emptyFolders = spec.objects("volumes").stream()
                .filter(volume -> volume.has("emptyDir"))
                .map(volume -> volume.text("name"))
                .toList();
        JsonObject resources = container.object("resources");
        if (resources.object("limits").has(DISK_RESOURCE)
                && container.objects("volumeMounts").stream()
                        .anyMatch(each ->
                                each.text("mountPath").matches("/tmp/?") && emptyFolders.contains(each.text("name")))) {
            container.append("env", granted(DISK, resources, DISK_RESOURCE));
        }
    }

    private static void mountEmptyFolder(JsonObject spec, JsonObject container, String volume, String path) {
        if (container.objects("volumeMounts").stream()
                .noneMatch(each -> each.text("mountPath").matches(path + "/?"))) {
            spec.append("volumes", Map.of("name", volume, "emptyDir", Map.of()));
            container.append("volumeMounts", Map.of("name", volume, "mountPath", path));
        }
    }

    /// Adds what the Pod Security level `restricted` demands, as far as the template leaves it open.
    private static void restrict(JsonObject own, JsonObject ofPod) {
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
    private static Map<String, Object> granted(String variable, JsonObject resources, String name) {
        String resource = (resources.object("limits").has(name) ? "limits." : "requests.") + name;
        return Map.of("name", variable, "valueFrom", Map.of("resourceFieldRef", Map.of("resource", resource)));
    }

    /// Sets the limit too, which a quota may demand.
    private static void request(JsonObject resources, String name, Optional<String> asked, String otherwise) {
        List<JsonObject> both = List.of(resources.object("requests"), resources.object("limits"));
        if (asked.isPresent() || both.stream().noneMatch(each -> each.has(name))) {
            both.forEach(each -> each.set(name, asked.orElse(otherwise)));
        }
    }
}
