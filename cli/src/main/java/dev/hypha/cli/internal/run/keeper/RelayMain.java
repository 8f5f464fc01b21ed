package dev.hypha.cli.internal.run.keeper;

import dev.hypha.cli.internal.run.worker.WorkerMain;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/// Joins the streams of a new carrier to the keeper on this host, until either ends.
public final class RelayMain {
    private RelayMain() {}

    /// The arguments of `java` that start a relay.
    ///
    /// @param keeper the text of its [Note.Kind#ADDRESS]
    public static List<String> javaArguments(String hyphaJars, String keeper) {
        List<String> arguments = KeeperMain.smallJvm(hyphaJars, RelayMain.class);
        arguments.addAll(List.of(keeper.split(" ")));
        return arguments;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        // After the keeper's end, its port and its id may be those of another user's process.
        Optional<ProcessHandle> keeper = ProcessHandle.of(Long.parseLong(arguments[0]))
                .filter(it ->
                        it.info().user().equals(ProcessHandle.current().info().user()));
        if (keeper.isEmpty() || !relay(keeper.get(), Integer.parseInt(arguments[1]))) {
            new Note(Note.Kind.GONE, 0, "").writeTo(System.out);
            System.out.flush();
        }
    }

    /// Returns whether the keeper has listened.
    private static boolean relay(ProcessHandle keeper, int port) throws IOException, InterruptedException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setTcpNoDelay(true);
            StreamThread.start("input", () -> {
                System.in.transferTo(socket.getOutputStream());
                socket.shutdownOutput();
            });
            // System.out ignores a failed write, so that a farewell still passes. On a link that hangs it may block.
            Thread output =
                    StreamThread.start("output", () -> socket.getInputStream().transferTo(System.out));
            while (output.isAlive() && keeper.isAlive()) {
                output.join(WorkerMain.HEARTBEAT);
            }
            output.join(WorkerMain.LAST_OUTPUT_MAX);
            return true;
        } catch (ConnectException e) {
            return false;
        }
    }
}
