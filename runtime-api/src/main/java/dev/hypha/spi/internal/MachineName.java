package dev.hypha.spi.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tells the machines apart that share a disk. A lock on such a disk may count only on one of them.
public final class MachineName {
    private MachineName() {}

    /// Asks no name server. Outside Linux and Windows, it is the same on all machines with one home.
    public static String get() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            return System.getenv("COMPUTERNAME") + " " + System.getProperty("user.home");
        }
    }
}
