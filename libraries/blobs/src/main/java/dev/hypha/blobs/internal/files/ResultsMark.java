package dev.hypha.blobs.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.MachineName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The object by which a later program knows whether the results below a prefix are still in use.
///
/// @param machine tells apart all that have process ids of their own
record ResultsMark(String machine, long process, Instant written) {
    static final Duration RENEWAL = Duration.ofHours(1);

    /// A program on another machine may only sleep, or its clock may be wrong.
    private static final Duration SILENCE_MAX = Duration.ofDays(1);

    private static final Pattern FORM = Pattern.compile("1 (\\p{XDigit}+) (\\d{1,18}) (\\d{1,18})\n");

    static ResultsMark ofThisProcess() {
        return new ResultsMark(thisMachine(), ProcessHandle.current().pid(), Instant.now());
    }

    /// Containers may share a name, and so may computers.
    private static String thisMachine() {
        String processes;
        try {
            processes = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
                    + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
        } catch (IOException | UnsupportedOperationException e) {
            processes =
                    Long.toString(ProcessHandle.of(1).map(ResultsMark::startOf).orElse(0L));
        }
        return Digest.of(UTF_8.encode(MachineName.get() + " " + processes));
    }

    private static long startOf(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    String text() {
        return "1 " + machine + " " + process + " " + written.toEpochMilli() + "\n";
    }

    /// Empty if it is no mark of this version.
    static Optional<ResultsMark> parse(String text) {
        Matcher fields = FORM.matcher(text);
        return fields.matches()
                ? Optional.of(new ResultsMark(
                        fields.group(1),
                        Long.parseLong(fields.group(2)),
                        Instant.ofEpochMilli(Long.parseLong(fields.group(3)))))
                : Optional.empty();
    }

    /// Whether its program has ended, as another one sees that.
    boolean isLeft(ResultsMark own) {
        return written.plus(SILENCE_MAX).isBefore(own.written)
                || (machine.equals(own.machine) && ProcessHandle.of(process).isEmpty());
    }
}
