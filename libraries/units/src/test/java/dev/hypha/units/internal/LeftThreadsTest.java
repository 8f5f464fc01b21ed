package dev.hypha.units.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeftThreadsTest {
    @Test
    void aThreadOfTheCodecLosesAnInheritedLoaderAndOneOfTheUnitIsNamed() {
        ClassLoader unit = new ClassLoader("unit shop", null) {};
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        Thread ofCodec = new Thread(end::join, "fory-multi-key-weak-map-cleaner");
        ofCodec.setContextClassLoader(new ClassLoader(unit) {});
        ofCodec.start();
        Thread ofUnit = new Thread(end::join, "shop-timer");
        ofUnit.setContextClassLoader(unit);
        ofUnit.start();
        try {
            assertEquals(List.of("shop-timer"), LeftThreads.of(unit));
            assertEquals(LeftThreads.class.getClassLoader(), ofCodec.getContextClassLoader());
        } finally {
            end.complete(true);
        }
    }
}
