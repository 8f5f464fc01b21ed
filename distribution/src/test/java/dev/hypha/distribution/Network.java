package dev.hypha.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The network namespace of one machine of a test, by which its processes are found, whoever their parents are.
///
/// @param inode identifies the namespace
record Network(Object inode) {
    /// The network for which a file stands, such as one in `/run/netns`.
    static Network of(Path file) throws IOException {
        return new Network(Files.getAttribute(file, "unix:ino"));
    }

    List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> of(process).equals(Optional.of(this)))
                .toList();
    }

    private static Optional<Network> of(ProcessHandle process) {
        try {
            return Optional.of(of(Path.of("/proc/" + process.pid() + "/ns/net")));
        } catch (IOException e) {
            return Optional.empty(); // it has ended
        }
    }

    /// The words of a process, or none if it has ended.
    static String commandOf(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                    .replace('\0', ' ');
        } catch (IOException e) {
            return "";
        }
    }
}
