package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// A StatefulSet or a Deployment with one container.
record Workload(Yaml manifest) {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");

    String name() {
        return manifest.text("metadata.name");
    }

    Yaml pod() {
        return manifest.at("spec.template.spec");
    }

    Yaml container() {
        return pod().list("containers").getFirst();
    }

    int port(String name) {
        return container().named("ports", name).orElseThrow().number("containerPort");
    }

    boolean matches(Map<String, String> selector) {
        return manifest.map("spec.template.metadata.labels").entrySet().containsAll(selector.entrySet());
    }

    private String requestedProcessors() {
        String cpu = container().text("resources.requests.cpu");
        return cpu.endsWith("m") ? Integer.toString(Math.ceilDiv(Integer.parseInt(cpu.replace("m", "")), 1000)) : cpu;
    }

    /// The variables of one pod. As in Kubernetes, each can refer only to those before it.
    Map<String, String> environment(String pod, String address) {
        Map<String, String> fields = Map.of(
                "metadata.name",
                pod,
                "metadata.namespace",
                manifest.text("metadata.namespace"),
                "status.podIP",
                address,
                "requests.cpu",
                requestedProcessors());
        Map<String, String> variables = new LinkedHashMap<>();
        for (Yaml each : container().list("env")) {
            String value = each.has("value")
                    ? each.text("value")
                    : fields.get(each.text(
                            each.has("valueFrom.fieldRef")
                                    ? "valueFrom.fieldRef.fieldPath"
                                    : "valueFrom.resourceFieldRef.resource"));
            variables.put(each.text("name"), VARIABLE.matcher(value).replaceAll(used -> {
                assertTrue(variables.containsKey(used.group(1)), () -> used.group() + " is not yet set in " + each);
                return variables.get(used.group(1));
            }));
        }
        return variables;
    }
}
