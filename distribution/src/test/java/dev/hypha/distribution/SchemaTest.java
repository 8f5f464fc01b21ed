package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The rendered overlays fit the schemas of Kubernetes and cert-manager.
@Tag("process")
class SchemaTest {
    private static final Path CHECKER = Path.of("src/test/schema");

    @TempDir
    Path folder;

    @Test
    void allOverlaysPass() throws Exception {
        List<String> all = new ArrayList<>();
        for (String name : Overlay.names()) {
            all.add(Overlay.render(name).text());
        }
        assertEquals(new Programs.Result(0, ""), check(String.join("---\n", all)));
    }

    @Test
    void misspeltFieldAndWrongTypeFail() throws Exception {
        Programs.Result result = check(Overlay.render("laptop")
                .text()
                .replace("terminationGracePeriodSeconds", "terminationGracePeriod")
                .replace("publishNotReadyAddresses: true", "publishNotReadyAddresses: always"));
        assertEquals(1, result.exit());
        assertTrue(result.output().contains("/terminationGracePeriod is an unknown field"), result.output());
        assertTrue(result.output().contains("/publishNotReadyAddresses must be boolean"), result.output());
    }

    private Programs.Result check(String manifests) throws Exception {
        Programs.need(Files.exists(CHECKER.resolve("node_modules")), "npm ci --prefix distribution/" + CHECKER);
        return Programs.attempt(
                "node", CHECKER.resolve("check.mjs"), Files.writeString(folder.resolve("all.yaml"), manifests));
    }
}
