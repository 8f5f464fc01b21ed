package dev.hypha.rollout.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.rollout.spi.StepContext;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileConfigurationTest {
    @TempDir
    Path folder;

    private static StepContext driver(long token) {
        return (StepContext) java.lang.reflect.Proxy.newProxyInstance(
                StepContext.class.getClassLoader(),
                new Class<?>[] {StepContext.class},
                (_, method, _) -> method.getName().equals("token") ? token : null);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
    void driverThatPausesAfterAllItsChecksCannotWrite(boolean deletes, boolean inPlace, @TempDir Path elsewhere)
            throws Exception {
        FileConfiguration files = new FileConfiguration(new AllowList(List.of("*")));
        Path file = Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("real"), "0"), PosixFilePermissions.fromString("rw-r-----"));
        if (inPlace) {
            Files.createLink(elsewhere.resolve("hard"), file);
        }
        URI link = Files.createSymbolicLink(folder.resolve("link"), file).toUri();
        assertThrows(
                NoSuchFileException.class,
                () -> files.write(
                        link,
                        deletes ? Optional.empty() : Optional.of(new byte[] {'1'}),
                        _ -> org.junit.jupiter.api.Assertions.assertDoesNotThrow(
                                () -> files.write(link, Optional.of(new byte[] {'2'}), _ -> true, driver(2))),
                        driver(1)));
        assertEquals("2", Files.readString(file));
        assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals(Set.of("real", "link"), Set.of(folder.toFile().list()));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
    void allowedFolderMayItselfBeALink() throws Exception {
        Path real = Files.createDirectory(folder.resolve("real"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), real);
        Files.writeString(real.resolve("a.json"), "1");
        for (String pattern : List.of(link.toString(), link + "/*.json")) {
            assertTrue(new FileConfiguration(new AllowList(List.of(pattern)))
                    .read(link.resolve("a.json").toUri())
                    .isPresent());
        }
    }

    /// Writes `2` to each file, and prints what happens.
    public static void main(String[] files) throws InterruptedException {
        for (String file : files) {
            try {
                new FileConfiguration(new AllowList(List.of("*")))
                        .write(Path.of(file).toUri(), Optional.of(new byte[] {'2'}), _ -> true, driver(1));
            } catch (IOException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    /// Only root can give files to another user. Without its capabilities, the child is a user like any other.
    @Test
    @Tag("long")
    void driverThatIsNotRootKeepsOwnerAndModeOrFailsBeforeTheWrite() throws Exception {
        Path setpriv = Path.of("/usr/bin/setpriv");
        assumeTrue(
                Files.isExecutable(setpriv) && System.getProperty("user.name").equals("root"),
                "needs root and setpriv");
        List<Path> files = List.of(file("shared", 1234, 0660), file("own", 0, 0440), file("closed", 1234, 0644));
        List<String> before = owners(files);
        List<String> command = new ArrayList<>(List.of(
                setpriv.toString(),
                "--bounding-set=-all",
                "--inh-caps=-all",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName()));
        files.forEach(file -> command.add(file.toString()));
        Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, child.waitFor(), output);
        assertEquals(before, owners(files));
        assertEquals(
                "2 2 1",
                Files.readString(files.get(0)) + " " + Files.readString(files.get(1)) + " "
                        + Files.readString(files.get(2)),
                output);
        assertTrue(output.contains("closed belongs to") && output.contains("with mode 0644"), output);
    }

    private Path file(String name, int owner, int mode) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "1");
        return Files.setAttribute(Files.setAttribute(file, "unix:uid", owner), "unix:mode", mode);
    }

    private static List<String> owners(List<Path> files) throws IOException {
        List<String> owners = new ArrayList<>();
        for (Path file : files) {
            owners.add(Files.readAttributes(file, "unix:uid,gid,mode").toString());
        }
        return owners;
    }
}
