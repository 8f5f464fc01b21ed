package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.awt.Color;
import java.awt.Graphics;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;

/// Uses `hypha run` on a user's machine whose firewall lets it reach only the entrance of some kind of hosts.
abstract class HostsFixture extends RunFixture {
    static final Path ERRANDS = program("Errands.java");
    static final Path THUMBNAILS = Programs.HOME.resolve("samples/scripts/Thumbnails.java");
    private static final int PHOTOS = Trial.size(12, 200);
    private static final int WIDTH = Trial.size(400, 1600);

    /// The words before a command that runs on the user's machine, with the user's configuration.
    abstract List<String> onUsersMachine();

    /// The options that ask for so many workers.
    abstract List<Object> workers(int count) throws IOException;

    /// The name of a worker, counted from 1.
    abstract String worker(int number);

    /// The processes, files, jobs and pods that runs have on the hosts.
    abstract List<String> leftOnHosts() throws Exception;

    /// Starts a program on so many workers. Like a command in a terminal, it leads a process group.
    ChildJvm start(int workers, Object... words) throws IOException {
        return startWithin(List.of(), workers, words);
    }

    /// The same, as the arguments of another command.
    ChildJvm startWithin(List<String> command, int workers, Object... words) throws IOException {
        prefix.clear();
        prefix.add("setsid");
        prefix.addAll(onUsersMachine());
        prefix.addAll(command);
        ChildJvm run = run(join(words, workers(workers).toArray()));
        closeAtEnd(() -> System.out.println(run.output()));
        return run;
    }

    /// Starts [#ERRANDS], which has its first worker when it answers.
    ChildJvm errands(int workers, Object... options) throws IOException {
        return start(workers, join(new Object[] {ERRANDS, THUMBNAILS}, options));
    }

    /// Starts [#ERRANDS], and waits for all its workers.
    ChildJvm errandsOnAll(int workers, Object... options) throws IOException {
        ChildJvm errands = errands(workers, options);
        ask(errands, "await " + workers);
        return errands;
    }

    String runAsUser(Object... words) throws InterruptedException {
        return Programs.run(join(words, onUsersMachine().toArray()));
    }

    /// What the user's machine has sent so far, with the headers of packets.
    long sentBytes() throws InterruptedException {
        return countOfUsersLink("$10");
    }

    /// What it has sent and received.
    long trafficBytes() throws InterruptedException {
        return countOfUsersLink("$2 + $10");
    }

    private long countOfUsersLink(String columns) throws InterruptedException {
        return Long.parseLong(runAsUser("awk", "$1 == \"eth0:\" { printf \"%.0f\", " + columns + " }", "/proc/net/dev")
                .strip());
    }

    /// The network of the user's machine.
    Network usersNetwork() throws InterruptedException {
        return new Network(Long.valueOf(runAsUser("stat", "--dereference", "--format=%i", "/proc/self/ns/net")
                .strip()));
    }

    /// Waits until neither the hosts nor the user's machine have anything of a run.
    void assertNothingIsLeft() throws InterruptedException {
        Await.value(this::leftOnHosts, List::isEmpty);
        Network users = usersNetwork();
        Await.value(() -> users.processes().stream().map(Network::commandOf).toList(), List::isEmpty);
    }

    void assertThumbnailsEqualThoseOfAPlainLoop(ChildJvm errands) throws IOException {
        assertThumbnailsEqualThoseOfAPlainLoop(errands, PHOTOS, WIDTH);
    }

    void assertThumbnailsEqualThoseOfAPlainLoop(ChildJvm errands, int photos, int width) throws IOException {
        Path in = Files.createDirectory(folder.resolve("in"));
        Random random = new Random(Trial.SEED);
        for (int i = 0; i < photos; i++) {
            ImageIO.write(
                    drawPhoto(random, width), "jpg", in.resolve(i + ".jpg").toFile());
        }
        ask(errands, "thumbnails in out");
        ask(errands, "plain-loop in plain");
        for (int i = 0; i < photos; i++) {
            Path plain = folder.resolve("plain/" + i + ".jpg");
            assertEquals(-1, Files.mismatch(plain, folder.resolve("out/" + i + ".jpg")), plain::toString);
        }
    }

    private static BufferedImage drawPhoto(Random random, int width) {
        BufferedImage image = new BufferedImage(width, width * 3 / 4, BufferedImage.TYPE_INT_RGB);
        Graphics canvas = image.getGraphics();
        for (int shape = 0; shape < 100; shape++) {
            canvas.setColor(new Color(random.nextInt()));
            canvas.fillOval(random.nextInt(width), random.nextInt(width), random.nextInt(width / 4), width / 8);
        }
        return image;
    }

    /// A collector keeps a part of the heap for itself.
    static void assertHeapIsAQuarterOf(int megabytes, ChildJvm errands) throws IOException {
        assertEquals(megabytes / 4.0, Double.parseDouble(ask(errands, "heap")), megabytes / 40.0);
    }

    static long linesWith(ChildJvm run, String text) {
        return run.lines().stream().filter(line -> line.contains(text)).count();
    }

    /// How a list of so many equal answers is printed.
    static String times(int count, Object answer) {
        return Collections.nCopies(count, answer).toString();
    }
}
