package dev.hypha.wasm;

import static dev.hypha.wasm.Guests.assertFails;
import static dev.hypha.wasm.Guests.call;
import static dev.hypha.wasm.Guests.load;
import static dev.hypha.wasm.Guests.number;
import static dev.hypha.wasm.Guests.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a guest gets, and where it is stopped.
@Timeout(240)
class GuestTest {
    private static final WasmOptions SMALL = WasmOptions.DEFAULT.memory(1 << 20).output(1 << 20);

    @Test
    void aGuestHasInputOutputConfigurationAndALog() throws Exception {
        try (LocalModule probe = load("probe", SMALL)) {
            assertEquals("Grüße", text(probe, "echo", "Grüße"));
            assertEquals("", text(probe, "echo", ""));
            assertEquals("x".repeat(3 << 20), text(probe, "echo", "x".repeat(3 << 20)), "the input does not count");
            assertEquals("€", text(probe, "setting", "currency"));
            assertEquals("", text(probe, "setting", "unknown"));
            assertEquals("", text(probe, "churn", ""));
            List<String> lines = new ArrayList<>();
            probe.call("log", "one\n\u001b[2Jline".getBytes(UTF_8), (level, line) -> lines.add(level + " " + line));
            assertEquals(List.of("INFO one  [2Jline"), lines);
        }
    }

    @Test
    void aFailureNamesTheModuleTheExportAndTheCause() throws Exception {
        for (WasmOptions options : List.of(SMALL, SMALL.metered(1_000_000))) {
            try (LocalModule probe = load("probe", options)) {
                assertFails(
                        () -> call(probe, "fail", "no such article"),
                        "HYP-WASM-002 fail of probe",
                        "code 7",
                        "no such article");
                assertFails(
                        () -> call(probe, "trap", ""), "HYP-WASM-003 trap of probe", "unreachable", "in inner < trap");
                assertFails(() -> call(probe, "stray", ""), "HYP-WASM-003", "123456");
                assertFails(() -> call(probe, "http", "{}"), "HYP-WASM-003", "HTTP");
                assertFails(() -> call(probe, "recurse", ""), "HYP-WASM-004", "recursion", "recurse < recurse");
                assertFails(() -> call(probe, "ecko", ""), "HYP-WASM-005", "'ecko'", "echo");
            }
        }
    }

    @Test
    void memoryTablesBlocksAndTimeHaveLimits() throws Exception {
        try (LocalModule probe = load("probe", SMALL)) {
            assertEquals(16, number(call(probe, "grow_memory", "").value()));
            assertEquals(190_001, number(call(probe, "grow_table", "").value()));
            assertEquals(1, number(call(probe, "table_size", "").value()), "the next instance begins anew");
            assertFails(() -> call(probe, "grow_blocks", ""), "HYP-WASM-004", "1048576 bytes");
            assertFails(() -> call(probe, "grow_variables", ""), "HYP-WASM-004", "1048576 bytes");
        }
        WasmOptions brief = SMALL.time(Duration.ofMillis(50));
        try (LocalModule probe = load("probe", brief);
                LocalModule start = load("start", brief)) {
            assertFails(() -> call(probe, "spin", ""), "HYP-WASM-004", "has run for 50");
            assertFails(() -> call(probe, "grow_log", "line"), "HYP-WASM-004", "has run for 50");
            assertFails(() -> call(start, "run", ""), "HYP-WASM-004", "has run for 50");
        }
    }

    @Test
    void onlyAReusableModuleKeepsItsStateAndNotAfterATrap() throws Exception {
        try (LocalModule fresh = load("probe", SMALL);
                LocalModule reused = load("probe", SMALL.reusable())) {
            for (int turn = 1; turn <= 2; turn++) {
                assertEquals(1, number(call(fresh, "calls", "").value()));
                assertEquals("", text(fresh, "remember", "name"));
                assertEquals(turn, number(call(reused, "calls", "").value()));
                assertEquals(turn == 1 ? "" : "name", text(reused, "remember", "name"));
            }
            assertFails(() -> call(reused, "trap", ""), "HYP-WASM-003");
            assertEquals(1, number(call(reused, "calls", "").value()));
        }
    }

    @Test
    void wasiIsLinkedButEmpty() throws Exception {
        try (LocalModule wasi = load("wasi", SMALL)) {
            assertFails(() -> call(wasi, "read", "etc/hostname"), "code 8");
            assertFails(() -> call(wasi, "read_huge", ""), "code 21");
            for (String export : List.of("variables", "clock", "random")) {
                assertEquals("", text(wasi, export, ""));
            }
            List<String> lines = new ArrayList<>();
            wasi.call("print", "one\ntwo".getBytes(UTF_8), (_, line) -> lines.add(line));
            assertEquals(List.of("one", "two"), lines);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
    void aGrantedFolderIsACopyThatNoLinkLeadsOutOf(@TempDir Path root) throws Exception {
        Path secret = Files.writeString(root.resolve("secret"), "SECRET!!");
        Path folder = Files.createDirectories(root.resolve("granted/deep")).getParent();
        Files.writeString(folder.resolve("deep/rates"), "12345678");
        Files.createSymbolicLink(folder.resolve("inside"), Path.of("deep/rates"));
        Files.createSymbolicLink(folder.resolve("outside"), secret);
        Files.createSymbolicLink(folder.resolve("up"), root);
        try (LocalModule wasi = load("wasi", SMALL.folder(folder))) {
            assertFails(() -> call(wasi, "overwrite", "deep/rates"), "HYP-WASM-002");
            assertFails(() -> call(wasi, "create", "new"), "code 69");
            assertEquals("12345678", text(wasi, "read", "deep/rates"));
            assertEquals("12345678", text(wasi, "read", "inside"));
            for (String path : List.of("outside", "up/secret", "../secret", "deep/../../secret", secret.toString())) {
                assertFails(() -> call(wasi, "read", path), "HYP-WASM-002");
            }
        }
    }

    @Test
    void aModuleIsRefusedWithItsReason() {
        assertFails(() -> load("unknown", SMALL), "HYP-WASM-001", "'env' 'system'");
        assertFails(() -> load("host", SMALL), "'rate'", "--host-function");
        assertFails(() -> load("host", SMALL.hostFunctions("rate")), "'rate'", "NodeSetup");
        assertFails(() -> load("simd", SMALL), "SIMD");
        assertFails(() -> load("words-c", SMALL), "bytes of memory", "--memory");
        assertFails(() -> load("probe", SMALL.idempotent("ecko")), "'ecko'");
        assertFails(() -> load("probe", SMALL.metered(1).reusable()), "metered");
        assertFails(() -> load("probe", SMALL.metered(-1)), "fuel is from 1");
        assertFails(
                () -> LocalModule.load("text", "(module)".getBytes(UTF_8), SMALL, Map.of(), HostFunctions.NONE),
                "is no WebAssembly module");
    }

    @Test
    @ResourceLock(Resources.SYSTEM_ERR)
    void aFunctionThatIsTooLargeForTheCompilerIsInterpretedAndTheLogSaysSo() throws Exception {
        // Stores a number again and again, and then traps.
        byte[] module = Guests.withCode(HexFormat.of().parseHex("41004101360200".repeat(20_000) + "00"));
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try (LocalModule large = LocalModule.load("large", module, SMALL, Map.of(), HostFunctions.NONE)) {
            assertFails(() -> call(large, "run", ""), "HYP-WASM-003", "unreachable");
            Await.until(() -> log.toString(UTF_8).contains("HYP-WASM-006 large is too large for the compiler"));
        } finally {
            System.setErr(before);
        }
    }

    @Test
    void aCommandHasStandardStreamsAndAPanicHasItsText() throws Exception {
        try (LocalModule command = load("command", SMALL)) {
            assertEquals("Grüße\n", text(command, "_start", "Grüße\n"));
            assertFails(
                    () -> call(command, "_start", "panic: no such article\n1\n2\n3\n4\n"),
                    "HYP-WASM-003",
                    "panic: no such article");
        }
    }

    @Test
    void aHostFunctionTakesSeveralBlocks() throws Exception {
        List<Integer> lengths = new ArrayList<>();
        HostFunctions host = HostFunctions.NONE.withSeveral("kv_write", inputs -> {
            inputs.forEach(each -> lengths.add(each.length));
            return new byte[0];
        });
        byte[] module = Files.readAllBytes(Guests.path("pair"));
        WasmOptions granted = SMALL.hostFunctions("kv_write");
        try (LocalModule pair = LocalModule.load("pair", module, granted, Map.of(), host)) {
            call(pair, "write", "key");
        }
        assertEquals(List.of(3, 2), lengths);
        assertFails(() -> LocalModule.load("pair", module, granted.fixedHost(), Map.of(), host), "error_get");
    }

    /// Read without their sign, these indexes look like the codes of value types.
    @ParameterizedTest
    @ValueSource(ints = {64, 111, 126, 127})
    void aBlockMayHaveAnyTypeOfItsModule(int index) throws Exception {
        IntFunction<String> twoBytes = number -> "%02x%02x".formatted((number & 127) | 128, number >> 7);
        String types = "01" + twoBytes.apply(4 * index + 7) + twoBytes.apply(index + 1) + "6000017f".repeat(index)
                + "6000027f7f";
        String addsTwoResults = "0a0d010b0002" + twoBytes.apply(index) + "410041000b6a0b";
        byte[] bytes = HexFormat.of()
                .parseHex("0061736d01000000" + types + "03020100" + "0707010372756e0000" + addsTwoResults);
        for (WasmOptions options : List.of(WasmOptions.DEFAULT, WasmOptions.DEFAULT.metered(1_000))) {
            try (LocalModule module = LocalModule.load("pair", bytes, options, Map.of(), HostFunctions.NONE)) {
                assertEquals("", Guests.text(module, "run", ""));
            }
        }
    }
}
