package dev.hypha.build.junit;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The file to which `BugRecord` of `runtime-api` appends, in this JVM and in those that its tests start.
final class BugFile {
    static final BugFile OF_THIS_JVM = new BugFile();

    private final File file;
    private long position;

    private BugFile() {
        try {
            file = File.createTempFile("hypha-test-", ".bugs");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        file.deleteOnExit();
    }

    /// Must precede the first use of Hypha in this JVM.
    void startRecording() {
        System.setProperty("hypha.test.bugs", file.getAbsolutePath());
        try {
            Class.forName("dev.hypha.spi.internal.BugRecord"); // installs the handler of uncaught exceptions
        } catch (ClassNotFoundException e) {
            // A module that does not use runtime-api starts no threads.
        }
    }

    /// Returns the complete entries that no earlier call has returned.
    synchronized List<Bug> readNew() throws IOException {
        List<Bug> bugs = new ArrayList<>();
        try (InputStream in = new FileInputStream(file)) {
            in.skipNBytes(position);
            byte[] bytes = in.readAllBytes();
            int start = 0;
            for (int end = 0; end < bytes.length; end++) {
                if (bytes[end] == 0) {
                    bugs.add(new Bug(new String(bytes, start, end - start, StandardCharsets.UTF_8)));
                    start = end + 1;
                }
            }
            position += start;
        }
        return bugs;
    }
}
