package dev.hypha.rollout.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.rollout.spi.StepContext;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    @ValueSource(booleans = {false, true})
    void driverThatPausesAfterAllItsChecksCannotWrite(boolean deletes) throws Exception {
        FileConfiguration files = new FileConfiguration();
        Path file = Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("real"), "0"), PosixFilePermissions.fromString("rw-r-----"));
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
}
