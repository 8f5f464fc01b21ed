package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.awt.Color;
import java.awt.Graphics;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The sample on two SSH hosts, from the archive alone.
@Tag("trial")
class ThumbnailsTest extends RunFixture {
    private static final Path SAMPLE = Programs.HOME.resolve("samples/scripts/Thumbnails.java");
    private static final int PHOTOS = Trial.size(40, 500);
    private static final int WIDTH = Trial.size(400, 1600);

    @Test
    void eachThumbnailEqualsThatOfAPlainLoopAlthoughAHostIsLostAndTheCallerIsKilled() throws Exception {
        List<String> photos = drawPhotos();
        // Each login waits for the other, so the hosts must start in parallel.
        SshServer one = usedHost("big-1", "touch ../here; until [ -e ../../big-2/here ]; do sleep 0.1; done");
        SshServer two = host("big-2", "touch ../here; until [ -e ../../big-1/here ]; do sleep 0.1; done");
        // The caller waits when it writes to this pipe, so the batch cannot end before the kill. It is the last
        // photo's, so that all others are written before.
        Path pipe = Files.createDirectory(folder.resolve("out")).resolve(photos.getLast() + ".jpg");
        Programs.run("mkfifo", pipe);

        ChildJvm first = runOn("big-1,big-2", SAMPLE, "in", "out");
        first.await("running on big-1, big-2");
        Supplier<String> progress = () -> "more than " + namesIn("out") + " after:\n" + first.output();
        Await.until(progress, () -> namesIn("out").size() > PHOTOS / 8);
        two.crash();
        first.await("big-2: the worker is lost");
        Await.until(
                progress,
                () -> namesIn("out").size() > PHOTOS / 4
                        && namesIn("out/.remembered/results-2").stream().anyMatch(it -> it.startsWith("@")));
        first.kill();
        one.assertClean();
        Files.delete(pipe);
        two.boot();
        String output = runOn("big-1,big-2", SAMPLE, "in", "out").endsWith(1);

        System.out.println(first.output() + "\n" + output);
        assertHas(output, " remembered", "\nnotes.txt: ", "not an image", "\nfilm.mp4: ", "2 threw");
        assertFalse(output.contains("sending") || output.contains("WARN"), output);
        run("--workers", 1, program("PlainLoop.java"), SAMPLE, "in", "plain").endsWith(0);
        for (String each : photos) {
            assertEquals(
                    -1,
                    Files.mismatch(folder.resolve("plain/" + each + ".jpg"), folder.resolve("out/" + each + ".jpg")),
                    each);
        }
        one.assertClean();
        two.assertClean();
    }

    /// Returns their names in the order in which the sample writes their thumbnails.
    private List<String> drawPhotos() throws IOException {
        Path in = Files.createDirectory(folder.resolve("in"));
        Random random = new Random(Trial.SEED);
        for (int i = 0; i < PHOTOS; i++) {
            BufferedImage image = new BufferedImage(WIDTH, WIDTH * 3 / 4, BufferedImage.TYPE_INT_RGB);
            Graphics canvas = image.getGraphics();
            for (int shape = 0; shape < 100; shape++) {
                canvas.setColor(new Color(random.nextInt()));
                canvas.fillOval(random.nextInt(WIDTH), random.nextInt(WIDTH), random.nextInt(WIDTH / 4), WIDTH / 8);
            }
            String format = i % 10 == 0 ? "png" : "jpg";
            ImageIO.write(image, format, in.resolve("photo " + i + "." + format).toFile());
        }
        List<String> photos = namesIn("in").stream().sorted().toList();
        Files.writeString(in.resolve("notes.txt"), "buy film");
        try (RandomAccessFile film = new RandomAccessFile(in.resolve("film.mp4").toFile(), "rw")) {
            film.setLength(Trial.size(70, 3_000) * 1_000_000L);
        }
        return photos;
    }

    private List<String> namesIn(String path) {
        return Stream.ofNullable(folder.resolve(path).toFile().list())
                .flatMap(Stream::of)
                .toList();
    }
}
