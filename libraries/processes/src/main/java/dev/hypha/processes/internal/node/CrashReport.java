package dev.hypha.processes.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The beginning of the file that a JVM writes when it crashes. The rest has the environment with its secrets, so only
/// single lines are taken, and the file goes with the child's folder.
record CrashReport(String text) {
    private static final String FILE = "crash.log";
    private static final int READ_BYTES = 128 << 10;

    /// Such as `j  shop.Ocr.read([B)V+12`, or `J 81% c2 shop.Ocr.read([B)V (40 bytes)` for compiled code.
    private static final Pattern JAVA_FRAME = Pattern.compile("(?m)^[jJ] .*?([^\\s(]+)\\.([^\\s.(]+)\\(");

    static String option(Path folder) {
        return "-XX:ErrorFile=" + folder.resolve(FILE).toString().replace("%", "%%");
    }

    static Optional<CrashReport> in(Path folder) {
        try (InputStream in = new FileInputStream(folder.resolve(FILE).toFile())) {
            return Optional.of(new CrashReport(new String(in.readNBytes(READ_BYTES), UTF_8).replace("\r", "")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// What has run out, such as `Java heap space`.
    Optional<String> lackOfMemory() {
        return find("^#.*OutOfMemory encountered: (.*)").or(() -> find("^# (Native memory allocation .*)"));
    }

    /// Such as `SIGSEGV in C [libc.so.6+0x1a2b] strlen+0x1d`.
    String cause() {
        return find("^#  (SIG\\w+|EXCEPTION_\\w+|Internal Error)").orElse("a fatal error")
                + find("^# Problematic frame:\\n# (.+)")
                        .map(frame -> " in " + frame.strip().replaceAll("\\s+", " "))
                        .orElse("");
    }

    /// The Java frames of the thread, up to the function. The report has no line numbers.
    List<StackTraceElement> stack() {
        String frames = find("(?s)^Java frames:(.*?)\\n\\n")
                .or(() -> find("(?s)^Native frames:(.*?)\\n\\n"))
                .orElse("");
        return JAVA_FRAME
                .matcher(frames)
                .results()
                .map(each -> new StackTraceElement(each.group(1), each.group(2), null, -1))
                .filter(each -> !each.getClassName().contains("0x")) // hidden classes, as in any stack
                .takeWhile(each -> !each.getMethodName().equals("invokeHere"))
                .toList();
    }

    private Optional<String> find(String expression) {
        return Pattern.compile(expression, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .findFirst();
    }
}
