package dev.hypha.core.internal.children;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The files that Linux has for each process.
final class ProcFiles {
    private ProcFiles() {}

    /// Returns nothing if the process has ended, and on other systems. An interrupt does not matter.
    static String read(long pid, String file) {
        try (InputStream in = new FileInputStream("/proc/" + pid + "/" + file)) {
            return new String(in.readNBytes(4096), ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    /// Changes a setting of this process, if the system has it and allows that.
    static void offer(String file, String value) {
        try {
            Files.writeString(Path.of("/proc/self", file), value, StandardOpenOption.WRITE);
        } catch (IOException e) {
            // The process works without it.
        }
    }
}
