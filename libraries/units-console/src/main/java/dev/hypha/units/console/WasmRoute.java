package dev.hypha.units.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.TaskId;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.Route;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.wasm.Metered;
import dev.hypha.wasm.Wasm;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/// The route that calls an export of a module on behalf of a user, and waits for it.
record WasmRoute(ClusterRuntime runtime) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(5);

    /// @param module a name, or a name with a version
    record WasmRequest(
            String module,
            String export,
            Optional<String> input,
            Optional<String> inputBase64,
            Optional<Duration> timeoutSeconds) {}

    /// Has one of the outputs, or the failure.
    ///
    /// @param output if it is UTF-8
    record WasmAnswer(
            TaskId task, Optional<String> output, Optional<String> outputBase64, long fuel, Optional<String> failure) {}

    Route route() {
        return Route.post("/wasm", "Calls an export of a WebAssembly module, and waits for its output.")
                .needs(Permission.CALL, Access.SOME_FUNCTION)
                .body(WasmRequest.class)
                .answers(WasmAnswer.class, this::call);
    }

    private WasmAnswer call(ApiRequest request) throws InterruptedException {
        Call<Metered<byte[]>> call = callOf(request.body(WasmRequest.class));
        request.user().require(Permission.CALL, call.function().name());
        JoinHandle<Metered<byte[]>> handle = runtime.spawnFor(request.user().identity(), call);
        return switch (handle.outcome()) {
            case Outcome.Success(var result) -> {
                Optional<String> text = textOf(result.value());
                yield new WasmAnswer(
                        handle.id(),
                        text,
                        text.isPresent()
                                ? Optional.empty()
                                : Optional.of(Base64.getEncoder().encodeToString(result.value())),
                        result.fuel(),
                        Optional.empty());
            }
            case Outcome.Failed(var _, var failure) ->
                new WasmAnswer(
                        handle.id(),
                        Optional.empty(),
                        Optional.empty(),
                        0,
                        Optional.of(failure.code() + " " + failure.message()));
        };
    }

    private static Call<Metered<byte[]>> callOf(WasmRequest wish) {
        Duration timeout = wish.timeoutSeconds().orElse(TIMEOUT);
        if (wish.input().isPresent() && wish.inputBase64().isPresent()) {
            throw ApiException.Kind.INVALID.because("the body has input and inputBase64; leave one of them out");
        } else if (timeout.compareTo(TIMEOUT_MAX) > 0) {
            throw ApiException.Kind.INVALID.because(
                    "timeoutSeconds is at most " + TIMEOUT_MAX.toSeconds() + ", was " + timeout.toSeconds());
        }
        try {
            byte[] input = wish.inputBase64()
                    .map(Base64.getDecoder()::decode)
                    .orElseGet(() -> wish.input().orElse("").getBytes(UTF_8));
            return Wasm.bytes(wish.module(), wish.export()).metered(input).within(timeout);
        } catch (IllegalArgumentException e) {
            throw ApiException.Kind.INVALID.because(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> textOf(byte[] bytes) {
        try {
            return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
