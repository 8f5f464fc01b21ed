package dev.hypha.wasm;

import static dev.hypha.wasm.Guests.assertFails;
import static dev.hypha.wasm.Guests.call;
import static dev.hypha.wasm.Guests.load;
import static dev.hypha.wasm.Guests.number;
import static dev.hypha.wasm.Guests.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A metered call has the same result and the same fuel everywhere.
@Timeout(240)
class MeteredTest {
    private static final WasmOptions METERED = WasmOptions.DEFAULT.metered(1_000_000);

    /// Prints [#outcomes].
    public static void main(String[] arguments) throws Exception {
        System.out.println(outcomes());
        System.exit(0);
    }

    private static String outcomes() throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder();
        try (LocalModule probe = load("probe", METERED);
                LocalModule words = load("words-rust", METERED)) {
            for (String export :
                    List.of("spin", "recurse", "nan", "fill", "grow_memory", "grow_table", "grow_blocks")) {
                try {
                    Metered<byte[]> result = call(probe, export, "");
                    text.append(HexFormat.of().formatHex(result.value()))
                            .append(' ')
                            .append(result.fuel());
                } catch (WasmException e) {
                    text.append(e.getMessage());
                }
                text.append('|');
            }
            return text.append(call(words, "count", "a b ".repeat(1000)).fuel()).toString();
        }
    }

    @Test
    @Tag("process")
    void coldAndWarmProcessesWithOtherStacksAgree() throws Exception {
        String first = outcomes();
        for (int turn = 0; turn < 5; turn++) {
            assertEquals(first, outcomes());
        }
        for (String stack : List.of("-Xss256k", "-Xss16m")) {
            try (ChildJvm cold = JvmCommand.of(MeteredTest.class).options(stack).start()) {
                cold.await(first);
            }
        }
    }

    /// Nodes of two releases must agree too, so these numbers never change.
    @Test
    void thePricesAreThoseOfTheManual() throws Exception {
        try (LocalModule probe = load("probe", METERED);
                LocalModule wasi = load("wasi", METERED)) {
            assertEquals(5 + 64_000 / 8, call(probe, "fill", "").fuel());
            assertEquals(
                    3 + 10 + 10 + 1 + 2000 / 8,
                    call(probe, "log", "x".repeat(2000)).fuel());
            assertEquals(0x7ff8000000000000L, number(call(probe, "nan", "").value()));
            assertFails(() -> call(probe, "spin", ""), "HYP-WASM-004", "(fuel 1000000)");
            assertFails(() -> call(probe, "recurse", ""), "HYP-WASM-004", "(fuel 1000)");
            assertFails(() -> call(wasi, "clock", ""), "code 58");
            assertFails(() -> call(wasi, "random", ""), "code 58");
        }
    }
}
