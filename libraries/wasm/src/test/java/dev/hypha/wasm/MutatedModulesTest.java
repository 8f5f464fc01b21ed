package dev.hypha.wasm;

import static dev.hypha.wasm.Guests.assertFails;
import static dev.hypha.wasm.Guests.call;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Whatever the bytes are, a module is refused with a code, or runs within its limits.
@Tag("trial")
@Timeout(900)
class MutatedModulesTest {
    private static final WasmOptions SMALL = WasmOptions.DEFAULT.memory(2 << 20).output(1 << 20);

    @Test
    @Tag("large")
    void mutatedModulesEndWithACode() throws Exception {
        List<byte[]> originals = new ArrayList<>();
        for (String name : List.of("probe", "wasi", "words-c", "words-rust", "words-assemblyscript")) {
            originals.add(Files.readAllBytes(Guests.path(name)));
        }
        SplittableRandom random = new SplittableRandom(Trial.SEED);
        int accepted = 0;
        long longestNanos = 0;
        for (int turn = 0; turn < Trial.size(2000, 20_000); turn++) {
            byte[] bytes = mutate(originals.get(turn % originals.size()), random);
            // Compiling takes most of the time, so few are compiled.
            WasmOptions options = turn % 19 == 0 ? SMALL.time(Duration.ofMillis(20)) : SMALL.metered(20_000);
            long begun = System.nanoTime();
            try (LocalModule module = LocalModule.load("mutant", bytes, options, Map.of(), HostFunctions.NONE)) {
                accepted++;
                call(
                        module,
                        module.exports().get(random.nextInt(module.exports().size())),
                        "some words");
            } catch (WasmException e) {
                assertTrue(e.getMessage().matches("HYP-WASM-00[1-4] .*"), "turn " + turn + ": " + e.getMessage());
            }
            longestNanos = Math.max(longestNanos, turn < 100 ? 0 : System.nanoTime() - begun);
        }
        System.out.println(accepted + " mutants were accepted; the longest took " + longestNanos / 1_000_000 + " ms");
        assertTrue(accepted > 50, "few mutants have run: " + accepted);
    }

    private static byte[] mutate(byte[] original, SplittableRandom random) {
        byte[] bytes = original.clone();
        int at = random.nextInt(8, bytes.length - 5);
        switch (random.nextInt(5)) {
            case 0 -> bytes = Arrays.copyOf(bytes, at);
            case 1 -> System.arraycopy(HexFormat.of().parseHex("f0ffffff07"), 0, bytes, at, 5); // a length of 2 GB
            case 2 -> bytes[at] = (byte) random.nextInt();
            default -> bytes[at] ^= (byte) (1 << random.nextInt(8));
        }
        return bytes;
    }

    @Test
    void aLengthThatExceedsTheModuleAllocatesNothing() {
        for (String section :
                List.of("0b0801" + "01f0ffffff0700", "0107016" + "0f0ffffff07", "0706" + "01f0ffffff07")) {
            byte[] bytes = HexFormat.of().parseHex("0061736d01000000" + section);
            assertFails(() -> LocalModule.load("huge", bytes, SMALL, Map.of(), HostFunctions.NONE), "is damaged");
        }
    }
}
