package dev.hypha.codec;

import dev.hypha.spi.WireException;
import java.util.Optional;
import org.apache.fory.serializer.StringEncodingUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Checks that the JVM lets Fory into the JDK's classes, by `sun.misc.Unsafe` or by an opened `java.lang.invoke`.
///
/// Fory's mode for Android needs neither, but it cannot read all released bytes and changes some values.
final class JdkAccess {
    private static final String PROBLEM = "HYP-WIRE-008 this JVM denies sun.misc.Unsafe, without which records,"
            + " collections and most other values cannot be sent, read or copied; start Java with"
            + " --sun-misc-unsafe-memory-access=allow, or with --add-opens=java.base/java.lang.invoke="
            + Optional.ofNullable(StringEncodingUtils.class.getModule().getName())
                    .orElse("ALL-UNNAMED");

    /// The last JDK that is known to allow `sun.misc.Unsafe` without a flag.
    private static final int ALLOWING_JDK = 25;

    private JdkAccess() {}

    /// Holds the outcome of the first attempt; a class that has failed to initialize stays unusable.
    private static final class Probe {
        static final boolean DENIED = isDenied();

        private static boolean isDenied() {
            try {
                var _ = StringEncodingUtils.isLatin(new char[Long.BYTES]);
                return false;
            } catch (ExceptionInInitializerError | NoClassDefFoundError e) {
                return true;
            }
        }
    }

    /// Says at the start which flag is missing. It does not throw, because calls with numbers and texts need no Fory.
    static void warnIfDenied() {
        @Nullable String mode = System.getProperty("sun.misc.unsafe.memory.access");
        // The probe would make the JVM print its own warning for a program that may never need Fory.
        boolean mayBeDenied = mode == null ? Runtime.version().feature() > ALLOWING_JDK : mode.equals("deny");
        if (mayBeDenied && Probe.DENIED) {
            LoggerFactory.getLogger(ForyCodec.class).error(PROBLEM);
        }
    }

    /// Whether Fory has its classes for this JDK, which its generated code needs.
    static boolean allowsGeneratedCode() {
        return VersionedClasses.PRESENT;
    }

    private static final class VersionedClasses {
        static final boolean PRESENT = arePresent();

        private static boolean arePresent() {
            if (StringEncodingUtils.class.getResource("/org/apache/fory/builder/VarHandleCodegenSupport.class")
                    != null) {
                return true;
            }
            LoggerFactory.getLogger(ForyCodec.class)
                    .warn(
                            "HYP-WIRE-009 records are sent more slowly, because the jar with Fory's classes is not marked as"
                                    + " multi-release; add 'Multi-Release: true' to its manifest");
            return false;
        }
    }

    /// Refuses to go on without access.
    ///
    /// @throws WireException `HYP-WIRE-008`
    static void require() {
        if (Probe.DENIED) {
            throw new WireException(PROBLEM);
        }
    }
}
