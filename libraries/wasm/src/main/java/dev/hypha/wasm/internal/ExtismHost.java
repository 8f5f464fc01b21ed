package dev.hypha.wasm.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.ThrowableData;
import dev.hypha.wasm.HostFunctions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import run.endive.wasm.types.FunctionType;
import run.endive.wasm.types.ValType;

/// The imports of `extism:host/env` for one instance: input, output, errors, configuration, variables and the log. For
/// one thread at a time.
///
/// @see <a href="https://github.com/extism/proposals">Extism's proposals</a>
final class ExtismHost {
    private static final long LEVEL_INFO = 2;
    private static final byte[] EMPTY = {};
    private static final Map<String, Map.Entry<FunctionType, HostCall>> IMPORTS = new HashMap<>();

    /// The imports that a fixed host lacks.
    private static final Set<String> LATER = Set.of("error_get", "output_length", "memory_bytes");

    private final Blocks blocks;
    private final Map<String, byte[]> variables = new HashMap<>();
    private long input;
    private int inputLength;
    private ByteBuffer output = ByteBuffer.wrap(EMPTY);
    private Optional<String> error = Optional.empty();

    @FunctionalInterface
    private interface Body {
        long run(Guest guest, long[] arguments);
    }

    static {
        value("alloc", "l>l", (guest, it) -> {
            guest.meter.payBytes(Math.max(0, it[0]));
            return guest.extism.blocks.allocate(it[0]);
        });
        action("free", "l>", (guest, it) -> guest.extism.blocks.free(it[0]));
        value("length", "l>l", (guest, it) -> guest.extism.blocks.length(it[0]));
        value("length_unsafe", "l>l", (guest, it) -> guest.extism.blocks.length(it[0]));
        value("load_u8", "l>i", (guest, it) -> guest.extism.blocks.loadByte(it[0]));
        value("load_u64", "l>l", (guest, it) -> guest.extism.blocks.loadLong(it[0]));
        action("store_u8", "li>", (guest, it) -> guest.extism.blocks.storeByte(it[0], it[1]));
        action("store_u64", "ll>", (guest, it) -> guest.extism.blocks.storeLong(it[0], it[1]));
        value("input_offset", ">l", (guest, _) -> guest.extism.input);
        value("input_length", ">l", (guest, _) -> guest.extism.inputLength);
        value("input_load_u8", "l>i", (guest, it) -> guest.extism.blocks.loadByte(guest.extism.input + it[0]));
        value("input_load_u64", "l>l", (guest, it) -> guest.extism.blocks.loadLong(guest.extism.input + it[0]));
        action("output_set", "ll>", (guest, it) -> guest.extism.output = guest.extism.blocks.view(it[0], it[1]));
        action(
                "error_set",
                "l>",
                (guest, it) -> guest.extism.error =
                        it[0] == 0 ? Optional.empty() : Optional.of(Guest.printable(text(guest, it[0]))));
        value(
                "config_get",
                "l>l",
                (guest, it) -> give(
                        guest,
                        guest.program
                                .settings
                                .getOrDefault(text(guest, it[0]), "")
                                .getBytes(UTF_8)));
        value(
                "var_get",
                "l>l",
                (guest, it) -> give(guest, guest.extism.variables.getOrDefault(text(guest, it[0]), EMPTY)));
        action("var_set", "ll>", (guest, it) -> guest.extism.set(text(guest, it[0]), take(guest, it[1])));
        value("http_request", "ll>l", (_, _) -> {
            throw Guest.Stop.trap("asks for HTTP, which no module is given; offer a host function for what it needs");
        });
        value(
                "error_get",
                ">l",
                (guest, _) -> give(guest, guest.extism.error.orElse("").getBytes(UTF_8)));
        value("output_length", ">l", (guest, _) -> guest.extism.output.remaining());
        value("memory_bytes", ">l", (guest, _) -> guest.extism.blocks.usedBytes());
        value("http_status_code", ">i", (_, _) -> 0);
        value("http_headers", ">l", (_, _) -> 0);
        value("get_log_level", ">i", (_, _) -> LEVEL_INFO);
        for (String level : List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR")) {
            action("log_" + level.toLowerCase(Locale.ROOT), "l>", (guest, it) -> guest.log(level, take(guest, it[0])));
        }
    }

    ExtismHost(long outputBytes) {
        this.blocks = new Blocks(outputBytes);
    }

    /// @param type a letter for each parameter, `>`, and one for the result: `i` for i32 and `l` for i64
    private static void value(String name, String type, Body body) {
        IMPORTS.put(name, Map.entry(typeOf(type), (guest, arguments) -> new long[] {body.run(guest, arguments)}));
    }

    private static void action(String name, String type, BiConsumer<Guest, long[]> body) {
        IMPORTS.put(name, Map.entry(typeOf(type), (guest, arguments) -> {
            body.accept(guest, arguments);
            return null;
        }));
    }

    private static FunctionType typeOf(String letters) {
        List<List<ValType>> sides = Stream.of(letters.split(">", -1))
                .map(side -> side.chars()
                        .mapToObj(each -> each == 'i' ? ValType.I32 : ValType.I64)
                        .toList())
                .toList();
        return FunctionType.of(sides.getFirst(), sides.getLast());
    }

    static Optional<HostCall> find(String name, FunctionType type, Limits limits) {
        return Optional.ofNullable(IMPORTS.get(name))
                .filter(_ -> !limits.fixedHost() || !LATER.contains(name))
                .filter(each -> each.getKey().equals(type))
                .map(Map.Entry::getValue);
    }

    /// Passes blocks to and from a function of the node.
    static HostCall calling(String name, HostFunctions.BodyOfSeveral body, boolean hasResult) {
        return (guest, arguments) -> {
            // Taking a block frees it, and a guest may pass one twice.
            Map<Long, byte[]> taken = new HashMap<>();
            List<byte[]> given = Arrays.stream(arguments)
                    .mapToObj(each -> taken.computeIfAbsent(each, _ -> take(guest, each)))
                    .toList();
            byte[] result;
            try {
                result = Objects.requireNonNull(body.call(given), "it has returned null");
            } catch (Exception e) {
                throw new Guest.Stop(
                        "HYP-WASM-002",
                        "has called the host function " + name + ", which threw "
                                + ThrowableData.of(e).headline());
            }
            return hasResult ? new long[] {give(guest, result)} : null;
        };
    }

    private static byte[] take(Guest guest, long address) {
        byte[] bytes = guest.extism.blocks.take(address);
        guest.meter.payBytes(bytes.length);
        return bytes.clone();
    }

    private static String text(Guest guest, long address) {
        return new String(take(guest, address), UTF_8);
    }

    private static long give(Guest guest, byte[] bytes) {
        guest.meter.payBytes(bytes.length);
        return guest.extism.blocks.put(bytes);
    }

    private void set(String name, byte[] value) {
        blocks.reserve(cost(name, value) - cost(name, variables.getOrDefault(name, EMPTY)));
        if (value.length == 0) {
            variables.remove(name);
        } else {
            variables.put(name, value);
        }
    }

    private static long cost(String name, byte[] value) {
        return value.length == 0 ? 0 : Blocks.OVERHEAD + 2L * name.length() + value.length;
    }

    // ---- a call

    /// Copies the input, because the guest can write into it.
    void begin(byte[] given) {
        input = blocks.reset(given.clone());
        inputLength = given.length;
        error = Optional.empty();
    }

    Optional<String> error() {
        return error;
    }

    /// Returns the output, and frees all blocks.
    byte[] end() {
        byte[] bytes = new byte[output.remaining()];
        output.get(bytes);
        output = ByteBuffer.wrap(EMPTY);
        input = blocks.reset(EMPTY);
        return bytes;
    }
}
