package dev.hypha.distribution;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// An overlay of `deploy/kubernetes`, as kubectl renders it.
record Overlay(String text) {
    static final Path FOLDER = Checkout.file("deploy/kubernetes");
    private static final Map<String, Overlay> RENDERED = new HashMap<>();

    static List<String> names() throws IOException {
        try (Stream<Path> all = Files.list(FOLDER.resolve("overlays"))) {
            return all.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }

    static Overlay render(String name) throws InterruptedException {
        if (!RENDERED.containsKey(name)) {
            String version = Programs.attempt("kubectl", "version", "--client").output();
            Programs.need(version.matches("(?s).*Kustomize Version: v[5-9].*"), "kubectl 1.27 or later");
            RENDERED.put(name, new Overlay(Programs.run("kubectl", "kustomize", FOLDER.resolve("overlays/" + name))));
        }
        return RENDERED.get(name);
    }

    List<Yaml> all(String... kinds) {
        return Yaml.documents(text).stream()
                .filter(each -> List.of(kinds).contains(each.text("kind")))
                .toList();
    }

    Yaml get(String kind, String name) {
        return all(kind).stream()
                .filter(each -> each.text("metadata.name").equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no " + kind + " " + name));
    }

    List<Workload> workers() {
        return all("StatefulSet").stream().map(Workload::new).toList();
    }

    /// The absolute DNS name of the workers.
    String serviceName() {
        Yaml service = get("Service", "hypha");
        return service.text("metadata.name") + "." + service.text("metadata.namespace") + ".svc.cluster.local";
    }
}
