package dev.hypha.checkpoint.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "UTF-8, ''",
        "UTF-8, \uFEFF",
        "UTF-16LE, ''",
        "UTF-16LE, \uFEFF",
        "UTF-16BE, ''",
        "UTF-16BE, \uFEFF",
        "UTF-32LE, ''",
        "UTF-32LE, \uFEFF",
        "UTF-32BE, ''",
        "UTF-32BE, \uFEFF",
    })
    void aPasswordIsReadAsEditorsAndShellsSaveIt(String charset, String mark, @TempDir Path folder) throws IOException {
        for (String password : new String[] {"x", "pässword €"}) {
            Path file = folder.resolve("password");
            Files.writeString(file, mark + password + "\r\n", Charset.forName(charset));
            StoreOptions options = new StoreOptions("redis", Map.of(StoreOptions.PASSWORD_FILE, file.toString()));
            assertEquals(Optional.of(password), options.password());
        }
    }
}
