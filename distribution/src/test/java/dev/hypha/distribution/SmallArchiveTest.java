package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The small archive, packed and unpacked outside the checkout.
class SmallArchiveTest extends RunFixture {
    @TempDir
    static Path unpacked;

    private static Path home;

    @BeforeAll
    static void unpack() throws Exception {
        Path archive = unpacked.resolve("small.tar.gz");
        Programs.run("tar", "-czf", archive, "-C", Programs.HOME.getParent(), "hypha-small");
        assertTrue(Files.size(archive) <= 30_000_000, Files.size(archive) + " bytes");
        Programs.run("tar", "-xzf", archive, "-C", unpacked);
        home = unpacked.resolve("hypha-small");
    }

    @BeforeEach
    void useIt() {
        launcher = home.resolve("bin/hypha");
        heap += " -Xshare:auto"; // no cache in the background
    }

    @Test
    void theReadmesExampleRunsHereAndOverSsh() throws Exception {
        Programs.need(Installed.program("ffmpeg").isPresent(), "ffmpeg");
        Path sample = home.resolve("samples/scripts/Transcode.java");
        TranscodeTest.video(Files.createDirectory(folder.resolve("in")).resolve("holiday.avi"));
        usedHost("big-1", "");

        assertHas(run("--workers=1", sample, "in", "here").endsWith(0), "1 succeeded");
        assertHas(runOn("big-1", sample, "in", "there").endsWith(0), "1 succeeded");

        assertEquals(
                -1, Files.mismatch(folder.resolve("here/holiday.avi.mp4"), folder.resolve("there/holiday.avi.mp4")));
    }

    @Test
    void whatItLacksNamesTheFullArchive() throws Exception {
        Path program =
                Files.writeString(folder.resolve("Steps.java"), "void main() { dev.hypha.durable.Durable.now(); }");

        assertHas(hypha("node", "ls").endsWith(2), "lacks the command 'node'; use the full archive, hypha-0.");
        assertHas(run("--console", PRIMES).endsWith(2), "lacks --console; use the full archive");
        assertHas(run(program).endsWith(1), "does not compile", "use the full archive");
        assertHas(hypha("--help").endsWith(0), "  runs  ", "are in the full archive");
        assertHas(hypha("runs", "stop", "--help").endsWith(0), "as Ctrl-C would");
    }

    @Test
    void itListsTheLicencesOfItsOwnJars() throws IOException {
        String list = Files.readString(home.resolve("licenses/README.md"));

        assertHas(list, "org.bouncycastle.bcprov", "maven-resolver-api");
        assertFalse((list + Files.readString(home.resolve("licenses/notices.md"))).contains("rocksdb"));
    }
}
