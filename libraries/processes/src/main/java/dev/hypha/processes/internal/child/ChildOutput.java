package dev.hypha.processes.internal.child;

import dev.hypha.processes.internal.link.LogLine;
import dev.hypha.processes.internal.link.Message.Kind;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.function.Consumer;

/// Sends what Java code prints and logs to the node, where it belongs to the running call. Between calls it goes to the
/// standard streams, like the output of native code.
final class ChildOutput extends OutputStream {
    private static volatile Consumer<LogLine> log = ChildOutput::print;
    private static volatile Level logLevel = Level.INFO;

    private final Parent parent;
    private final Kind kind;
    private final PrintStream standard;

    private ChildOutput(Parent parent, Kind kind, PrintStream standard) {
        this.parent = parent;
        this.kind = kind;
        this.standard = standard;
    }

    static void install(Parent parent, Level lowest) {
        System.setOut(new PrintStream(new ChildOutput(parent, Kind.OUT, System.out), true, System.out.charset()));
        System.setErr(new PrintStream(new ChildOutput(parent, Kind.ERR, System.err), true, System.err.charset()));
        logLevel = lowest;
        log = line -> {
            if (!parent.tell(Kind.LOG, line::write)) {
                print(line);
            }
        };
    }

    static boolean isLogged(Level level) {
        return level.getSeverity() >= logLevel.getSeverity();
    }

    static void log(LogLine line) {
        log.accept(line);
    }

    private static void print(LogLine line) {
        System.err.println(line.level() + " " + line.logger() + " " + line.text());
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (!parent.tell(kind, out -> out.writeBytes(Arrays.copyOfRange(bytes, offset, offset + length)))) {
            standard.write(bytes, offset, length);
        }
    }
}
