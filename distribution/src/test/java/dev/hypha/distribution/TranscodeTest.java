package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Installed;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The sample with a real ffmpeg, from a machine that reaches only port 22 of a jump host.
@Tag("trial")
class TranscodeTest extends RunFixture {
    static final Path SAMPLE = Programs.HOME.resolve("samples/scripts/Transcode.java");
    private static final int VIDEOS = Trial.size(6, 60);

    /// Stands before ffmpeg. It holds each video that has a file in a folder, and writes its host to that file.
    private static String gate(Path held, Path ffmpeg) {
        return """
            #!/bin/sh
            held="%s/$(basename "$4")"
            [ ! -e "$held" ] || hostname >>"$held"
            while [ -e "$held" ]; do sleep 0.1; done
            exec %s "$@"
            """.formatted(held, ffmpeg);
    }

    @Test
    void itGivesTheFilesOfAPlainLoopAlthoughAHostIsLostAndTheCallerIsKilled() throws Exception {
        Programs.need(Installed.program("ffmpeg").isPresent(), "ffmpeg");
        Machines machines = closeAtEnd(Machines.behindJumpHost(folder, 2));
        machines.fillCaches();
        prefix.addAll(machines.onUsersMachine());
        List<String> videos = makeVideos();
        Path held = Files.createDirectory(machines.folder.resolve("held"));
        Path slow = Files.createFile(held.resolve(videos.getLast()));
        Path tools = Files.createDirectory(machines.folder.resolve("tools"));
        Path ffmpeg = Installed.program("ffmpeg").orElseThrow();
        assertTrue(Files.writeString(tools.resolve("ffmpeg"), gate(held, ffmpeg))
                .toFile()
                .setExecutable(true));
        variables.put("PATH", tools + ":" + System.getenv("PATH"));
        Object[] command = {
            "--ssh",
            "host-1,host-2",
            "--ssh-config",
            machines.folder.resolve("ssh_config"),
            "--env",
            "PATH",
            SAMPLE,
            "in",
            "out"
        };

        ChildJvm first = run(command);
        first.await("calls travel through ssh");
        Await.until(first::output, () -> Files.readAllLines(slow).size() == 1);
        machines.killProcessesOf(Files.readAllLines(slow).getFirst());
        first.await("the worker is lost");
        Await.until(first::output, () -> Files.readAllLines(slow).size() == 2);
        Await.until(
                first::output,
                () -> namesIn("out").size() == VIDEOS // with the folder that remembers
                        && namesIn("out/.remembered/results-2").stream().anyMatch(it -> it.startsWith("@")));
        first.kill();
        Await.value(machines::processes, List::isEmpty);
        Files.delete(slow);
        String output = run(command).endsWith(1);

        assertHas(output, " remembered", "ffmpeg has ended with exit code 1", "in/notes.txt: ");
        for (String each : videos) {
            Path plain = folder.resolve("plain.mp4");
            Programs.run(ffmpeg, "-y", "-v", "error", "-i", folder.resolve("in/" + each), plain);
            assertEquals(-1, Files.mismatch(plain, folder.resolve("out/" + each + ".mp4")), each);
        }
        assertEquals(1 + VIDEOS, namesIn("out").size(), namesIn("out")::toString);
        Await.value(machines::files, List::isEmpty);
    }

    /// Returns their names in the order in which the sample saves their results.
    private List<String> makeVideos() throws Exception {
        Path in = Files.createDirectory(folder.resolve("in"));
        List<String> names =
                IntStream.range(0, VIDEOS).mapToObj(i -> "-clip " + i + ".avi").toList();
        for (int i = 0; i < VIDEOS; i++) {
            String picture = "testsrc=duration=%d:size=%dx120".formatted(Trial.size(1, 20), 160 + 2 * i);
            Programs.run("ffmpeg", "-v", "error", "-f", "lavfi", "-i", picture, in.resolve(names.get(i)));
        }
        Files.writeString(in.resolve("notes.txt"), "buy film");
        return names.stream().sorted().toList();
    }

    private List<String> namesIn(String path) {
        return Stream.ofNullable(folder.resolve(path).toFile().list())
                .flatMap(Stream::of)
                .toList();
    }

    /// Writes a second of one colour.
    static Path video(Path file) throws InterruptedException {
        Programs.run("ffmpeg", "-v", "error", "-f", "lavfi", "-i", "color=duration=1:size=64x48", file);
        return file;
    }
}
