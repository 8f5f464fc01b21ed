package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A clone with the settings that are usual on Windows has the same bytes as any other.
@Tag("process")
class LineEndsTest {
    private static final Map<String, String> FILES = Map.of(
            "hypha", "#!/usr/bin/env bash\n",
            "deploy/compose/certificates.sh", "set -e\n",
            "mvnw.cmd", "@echo off\r\n",
            "processor/src/test/resources/Golden.java", "class Golden {}\n",
            "libraries/graph/src/test/resources/windows.txt", "1 2\r\n",
            "testing/compatibility/released/1/fields.json", "{}\r\n\n");

    @Test
    void scriptsAndFixturesKeepTheirLineEnds(@TempDir Path folder) throws Exception {
        Programs.need(Programs.attempt("git", "--version").exit() == 0, "git");
        Files.copy(Checkout.file(".gitattributes"), folder.resolve(".gitattributes"));
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        Programs.run("git", "-C", folder, "init");
        Programs.run("git", "-C", folder, "-c", "core.autocrlf=true", "add", "--force", ".");
        Programs.run("git", "-C", folder, "-c", "core.autocrlf=true", "checkout-index", "--all", "--prefix=clone/");

        for (Map.Entry<String, String> file : FILES.entrySet()) {
            assertEquals(file.getValue(), Files.readString(folder.resolve("clone/" + file.getKey())), file.getKey());
        }
    }
}
