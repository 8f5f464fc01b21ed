package dev.hypha.wasm.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import run.endive.runtime.ImportFunction;
import run.endive.runtime.Memory;
import run.endive.runtime.WasmFunctionHandle;
import run.endive.wasi.WasiOptions;
import run.endive.wasi.WasiPreview1;
import run.endive.wasm.types.FunctionType;

/// WASI preview 1 for one instance. It has no arguments, environment or sockets, and at most a folder that it can
/// read. What it prints goes to the call's log. For one thread at a time.
final class WasiHost {
    static final String MODULE = "wasi_snapshot_preview1";

    private static final long[] FAULT = {21};
    private static final long[] TOO_MANY_FILES = {33};
    private static final long[] NOT_SUPPORTED = {58};
    private static final long[] READ_ONLY = {69};
    private static final long OPEN_DIRECTORY = 2;
    private static final long RIGHT_TO_WRITE = 1 << 6;
    private static final int OPEN_FILES_MAX = 256;
    private static final int VECTORS_MAX = 1024;
    private static final int LINE_BYTES_MAX = 2000;

    /// All others are refused, so that a later version of Endive grants nothing new.
    private static final Pattern GRANTED = Pattern.compile("(args|environ)_(sizes_)?get|proc_exit|sched_yield"
            + "|fd_(advise|close|fdstat_get|filestat_get|p?read|prestat_get|prestat_dir_name|readdir|seek|tell|write)"
            + "|path_(open|filestat_get|readlink)");

    private static final Pattern UNREPEATABLE = Pattern.compile("clock_.*|random_get|poll_oneoff");
    private static final Map<String, FunctionType> TYPES = Stream.of(
                    create(WasiOptions.builder()).toHostFunctions())
            .collect(Collectors.toMap(ImportFunction::name, ImportFunction::functionType));
    private static final Set<String> WITH_VECTORS = Set.of("fd_read", "fd_pread", "fd_write");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Guest guest;
    private final Map<String, WasmFunctionHandle> functions;
    private final List<Lines> outputs = List.of(new Lines("INFO"), new Lines("WARN"));
    private int openFiles;

    WasiHost(Guest guest) {
        this.guest = guest;
        WasiOptions.Builder options = WasiOptions.builder()
                .withRandom(RANDOM)
                .withStdout(outputs.getFirst(), false)
                .withStderr(outputs.getLast(), false);
        if (!guest.program.checked.limits().fixedHost()) {
            options.withStdin(new Input());
        }
        guest.program.folder.ifPresent(folder -> options.withDirectory(GrantedFolder.PATH, folder.root()));
        functions = Stream.of(create(options).toHostFunctions())
                .collect(Collectors.toMap(ImportFunction::name, ImportFunction::handle));
    }

    /// Its files are in memory, so it needs no closing.
    private static WasiPreview1 create(WasiOptions.Builder options) {
        return WasiPreview1.builder().withOptions(options.build()).build();
    }

    static Optional<HostCall> find(String name, FunctionType type) {
        if (!type.equals(TYPES.get(name))) {
            return Optional.empty();
        } else if (GRANTED.matcher(name).matches()) {
            return Optional.of((guest, arguments) -> guest.wasi().call(name, arguments));
        } else if (UNREPEATABLE.matcher(name).matches()) {
            return Optional.of(
                    (guest, arguments) -> guest.program.checked.limits().isMetered()
                            ? NOT_SUPPORTED.clone()
                            : guest.wasi().call(name, arguments));
        }
        long[] refusal = name.startsWith("path_") ? READ_ONLY : NOT_SUPPORTED;
        return Optional.of((_, _) -> refusal.clone());
    }

    private long @Nullable [] call(String name, long[] arguments) {
        if (WITH_VECTORS.contains(name) && !areInMemory((int) arguments[1], (int) arguments[2])) {
            return FAULT.clone();
        } else if (name.equals("path_open")) {
            if ((arguments[4] & ~OPEN_DIRECTORY) != 0 || (arguments[7] & 1) != 0) { // creates, truncates or appends
                return READ_ONLY.clone();
            } else if (openFiles >= OPEN_FILES_MAX) {
                return TOO_MANY_FILES.clone();
            }
            arguments[5] &= ~RIGHT_TO_WRITE;
        }
        if (name.startsWith("path_")) {
            guest.meter.payBytes(Integer.toUnsignedLong((int) arguments[name.equals("path_readlink") ? 2 : 3]));
        }
        long @Nullable [] result = Objects.requireNonNull(functions.get(name)).apply(guest.instance(), arguments);
        if (result != null && result[0] == 0) {
            openFiles += name.equals("path_open") ? 1 : name.equals("fd_close") ? -1 : 0;
        }
        return result;
    }

    /// Endive allocates a buffer of each length before it looks at the guest's memory.
    private boolean areInMemory(int vectors, int count) {
        Memory memory = guest.instance().memory();
        long left = (long) memory.pages() * Limits.PAGE_BYTES;
        for (int i = 0; i < Math.min(count, VECTORS_MAX); i++) {
            long length = Integer.toUnsignedLong(memory.readInt(vectors + 8 * i + 4));
            guest.meter.payBytes(Long.BYTES + length);
            left -= length;
        }
        return left >= 0 && count >= 0 && count <= VECTORS_MAX;
    }

    /// Logs the lines that have no end yet.
    void flush() {
        outputs.forEach(Lines::flush);
    }

    /// An instance may serve several calls.
    private final class Input extends InputStream {
        @Override
        public int read() throws IOException {
            return guest.streams().input.read();
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            return guest.streams().input.read(bytes, from, length);
        }

        @Override
        public int available() throws IOException {
            return guest.streams().input.available();
        }
    }

    private final class Lines extends OutputStream {
        private final String level;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        Lines(String level) {
            this.level = level;
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            for (int i = from; i < from + length && !Thread.currentThread().isInterrupted(); i++) {
                write(bytes[i]);
            }
        }

        @Override
        public void write(int next) {
            if (level.equals("INFO")) {
                guest.streams().printed(next);
            }
            if (next == '\n') {
                flush();
            } else if (line.size() < LINE_BYTES_MAX) {
                line.write(next);
            }
        }

        @Override
        public void flush() {
            if (line.size() > 0) {
                guest.log(level, line.toByteArray());
                if (level.equals("WARN")) {
                    guest.streams().printedError(line.toString(UTF_8));
                }
                line.reset();
            }
        }
    }
}
