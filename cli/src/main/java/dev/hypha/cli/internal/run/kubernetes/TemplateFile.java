package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.support.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads the text of `--pod-template`: a Pod, a part of one, or an object with a template, such as a Job. It lets
/// kubectl parse that, because Kubernetes has its own rules for `yes` and `0440`.
final class TemplateFile {
    private static final Set<String> FIELDS = Set.of("apiVersion", "kind", "metadata", "spec", "status");

    private TemplateFile() {}

    /// Returns an object with the pod's `metadata` and `spec`.
    ///
    /// @throws LaunchException if a part of it would be ignored
    static JsonObject read(String text) throws InterruptedException {
        Tool.Result result = Tool.run(
                List.of("kubectl", "patch", "--local", "--filename=-", "--type=merge", "--patch={}", "--output=json"),
                with("apiVersion", "v1", with("kind", "Pod", text)),
                Duration.ofMinutes(1));
        if (result.exitCode() == Tool.NOT_FOUND) {
            throw Kubectl.explain(result.exitCode(), result.errors());
        } else if (!result.isSuccess()) {
            throw wrong(result.errors());
        } else if (result.output().lines().filter(line -> line.equals("}")).count() != 1) {
            throw wrong("it must have one object");
        }
        JsonObject object = Kubectl.parse(result.output());
        JsonObject outer = object.has("template") ? object : object.object("spec");
        JsonObject pod = outer.has("template") ? outer.object("template") : object;
        check(pod);
        return pod;
    }

    /// Adds a field that kubectl demands, unless the text has it.
    private static String with(String field, String value, String text) {
        if (text.strip().startsWith("{")) {
            return text.contains('"' + field + '"')
                    ? text
                    : text.replaceFirst("\\{", "{\"" + field + "\": \"" + value + "\", ");
        }
        return Pattern.compile("(?m)^\"?" + field + "\"?:").matcher(text).find()
                ? text
                : text + "\n" + field + ": " + value + "\n";
    }

    /// The server checks all that it gets, but it would not get these.
    private static void check(JsonObject pod) {
        for (String field : pod.fields().keySet()) {
            if (!FIELDS.contains(field)) {
                throw wrong("a Pod has no field " + field + "; it may belong below spec");
            }
        }
        JsonObject spec = pod.object("spec");
        if (spec.fields().isEmpty() && pod.object("metadata").fields().isEmpty()) {
            throw wrong("it has neither spec nor metadata");
        }
        checkLists(spec, "containers", "volumes");
        spec.objects("containers").forEach(each -> checkLists(each, "env", "volumeMounts"));
    }

    private static void checkLists(JsonObject object, String... fields) {
        for (String each : fields) {
            Object value = object.fields().getOrDefault(each, List.of());
            if (!(value instanceof List<?> list)
                    || list.size() != object.objects(each).size()) {
                throw wrong(each + " must be a list of objects, each of which begins with '- '");
            }
        }
    }

    private static LaunchException wrong(String cause) {
        return LaunchException.ofScheduler(
                "--pod-template cannot be used (" + cause + "); write a Pod, whose first container is the worker's");
    }
}
