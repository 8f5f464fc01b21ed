package dev.hypha.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A way to ask the operating system which users hold the TCP sockets of this machine.
enum SocketTable {
    /// The files of Linux, which list the sockets of all users.
    PROC {
        @Override
        List<Row> at(int port) throws IOException {
            List<Row> rows = new ArrayList<>();
            String wanted = ":%04X ".formatted(port);
            for (Path file : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
                if (Files.exists(file)) {
                    for (String line : Files.readAllLines(file, ISO_8859_1)) {
                        if (line.contains(wanted)) {
                            addProcLine(line, rows);
                        }
                    }
                }
            }
            return rows;
        }
    },

    /// The program that macOS has. Except for root, it lists only the user's own sockets.
    LSOF {
        @Override
        List<Row> at(int port) throws IOException {
            Process lsof = new ProcessBuilder(lsof(), "-bnPw", "-iTCP:" + port, "-Fun")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (BufferedReader out = lsof.inputReader(ISO_8859_1)) {
                var _ = lsof.onExit()
                        .completeOnTimeout(lsof, LSOF_SECONDS_MAX, TimeUnit.SECONDS)
                        .thenRun(lsof.toHandle()::destroyForcibly);
                return ofLsof(out.readAllLines());
            }
        }
    };

    private static final int LSOF_SECONDS_MAX = 10;

    /// One end of a connection, which a process holds.
    ///
    /// @param user the number of its user
    record Row(InetSocketAddress local, InetSocketAddress remote, String user) {}

    /// Lists at least the sockets that have this port at one of their ends.
    abstract List<Row> at(int port) throws IOException;

    private static void addProcLine(String line, List<Row> rows) throws UnknownHostException {
        String[] columns = line.strip().split(" +", -1);
        // A socket that is closed, or not accepted yet, has no inode, and may be listed as root's.
        if (!columns[9].equals("0")) {
            rows.add(new Row(procAddress(columns[1]), procAddress(columns[2]), columns[7]));
        }
    }

    /// Reads `0100007F:1BBD`: words in the processor's byte order, and a port.
    private static InetSocketAddress procAddress(String text) throws UnknownHostException {
        int colon = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int i = 0; i < colon; i += 8) {
            bytes.putInt(Integer.parseUnsignedInt(text, i, i + 8, 16));
        }
        return new InetSocketAddress(
                InetAddress.getByAddress(bytes.array()), Integer.parseInt(text.substring(colon + 1), 16));
    }

    /// On macOS, the `PATH` of an IDE may lack its folder.
    private static String lsof() {
        return Files.isExecutable(Path.of("/usr/sbin/lsof")) ? "/usr/sbin/lsof" : "lsof";
    }

    /// Reads lines such as `u501`, each followed by sockets such as `n127.0.0.1:7101->127.0.0.1:50000`.
    static List<Row> ofLsof(List<String> lines) {
        List<Row> rows = new ArrayList<>();
        String user = "";
        for (String line : lines) {
            int arrow = line.indexOf("->");
            if (line.startsWith("u")) {
                user = line.substring(1);
            } else if (line.startsWith("n") && arrow > 0) {
                rows.add(new Row(lsofAddress(line.substring(1, arrow)), lsofAddress(line.substring(arrow + 2)), user));
            }
        }
        return rows;
    }

    private static InetSocketAddress lsofAddress(String text) {
        int colon = text.lastIndexOf(':');
        // An IPv6 socket that speaks IPv4 may be shown as [::127.0.0.1].
        String host = text.substring(0, colon).replaceFirst("^\\[::(\\d+\\.[\\d.]+)]$", "$1");
        return new InetSocketAddress(InetAddress.ofLiteral(host), Integer.parseInt(text.substring(colon + 1)));
    }
}
