package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinScope;
import dev.hypha.Shared;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.local.LocalRuntime;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shared values in a scope that remembers. Each run shares its values under new keys.
class RememberedSharesTest {
    @TempDir
    Path folder;

    @DistributedFunction(idempotent = true)
    static int length(Shared<String> text) {
        return text.get().length();
    }

    @DistributedFunction(idempotent = true)
    static Shared<String> same(Shared<String> text) {
        return text;
    }

    private <R> boolean isRemembered(String text, Function<Shared<String>, Call<R>> function)
            throws InterruptedException {
        try (LocalRuntime runtime = LocalRuntime.start();
                Share<String> share = Sharing.of(runtime).put(text);
                JoinScope<R> scope = runtime.<R>scope().remember(folder)) {
            var _ = scope.spawn(function.apply(share.ref())).join();
            return scope.remembered() == 1;
        }
    }

    @Test
    void anArgumentCountsByItsContent() throws InterruptedException {
        assertFalse(isRemembered("tea", RememberedSharesTestCalls::length));
        assertTrue(isRemembered("tea", RememberedSharesTestCalls::length));
        assertFalse(isRemembered("ale", RememberedSharesTestCalls::length));
    }

    @Test
    void aResultIsNotStoredBecauseItsValueEndsWithTheRun() throws InterruptedException {
        assertFalse(isRemembered("tea", RememberedSharesTestCalls::same));
        assertFalse(isRemembered("tea", RememberedSharesTestCalls::same));
    }
}
