package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `certificates --weekly`, with stand-ins that record what it asks of other programs.
@Tag("process")
class RenewalScriptTest {
    @TempDir
    Path folder;

    private void standIn(String program, String script) throws IOException {
        Path file = Files.writeString(folder.resolve(program), "#!/bin/sh\ncd '" + folder + "'\n" + script);
        assertTrue(file.toFile().setExecutable(true));
    }

    @Test
    void oneLineIsAddedToTheCrontabWhichIssuesAndAppliesAgain() throws Exception {
        standIn("hypha", "echo \"$*\" >>asked");
        standIn("kubectl", "echo \"$*\" >>asked");
        standIn("crontab", "if [ $1 = -l ]; then cat table; else cat >table; fi");
        Path table = Files.writeString(folder.resolve("table"), "@daily backup\n");
        for (int run = 0; run < 2; run++) {
            Programs.run(
                    "env",
                    "PATH=" + folder + ":/usr/bin:/bin",
                    Overlay.FOLDER.resolve("certificates"),
                    "--apply",
                    "shop",
                    "--weekly",
                    folder.resolve("my keys"));
        }
        List<String> lines = Files.readAllLines(table);
        assertEquals(List.of("@daily backup", lines.getLast()), lines);

        Files.delete(folder.resolve("asked"));
        Programs.run("env", "-i", "sh", "-c", lines.getLast().split(" ", 6)[5]);
        assertHas(
                Files.readString(folder.resolve("asked")),
                "ca issue hypha-2",
                "--context shop --namespace hypha apply");
    }
}
