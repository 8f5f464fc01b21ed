package dev.hypha.codec;

/// Decides when large values of one record change from the fixed form to Fory. Generating Fory's code takes a second in
/// a new JVM, so that happens on another thread, and only once there are enough values to gain from it. Thread safe.
final class LargeValues {
    /// Fory's code saves some tens of nanoseconds for each object, so a job with fewer would only pay for it.
    static final int OBJECTS_BEFORE_GENERATING = 2_000_000;

    private final Runnable generateCode;
    private long objects;
    private volatile boolean isGenerated;

    LargeValues(Runnable generateCode) {
        this.generateCode = generateCode;
    }

    int objectsMax() {
        return isGenerated ? FixedForm.Budget.OBJECTS_MAX : FixedForm.Budget.LARGE_OBJECTS_MAX;
    }

    /// Counts a value that was written or read. So its reader is ready about as soon as its writer.
    void count(FixedForm.Budget value) {
        if (value.taken() > FixedForm.Budget.OBJECTS_MAX && reachesThreshold(value.taken())) {
            Thread.ofPlatform()
                    .daemon()
                    .inheritInheritableThreadLocals(false)
                    .name("hypha-codec-start")
                    .start(this::generate);
        }
    }

    private synchronized boolean reachesThreshold(int more) {
        objects += more;
        return objects >= OBJECTS_BEFORE_GENERATING && objects - more < OBJECTS_BEFORE_GENERATING;
    }

    private void generate() {
        try {
            generateCode.run();
            isGenerated = true;
        } catch (RuntimeException | LinkageError | OutOfMemoryError e) {
            // The fixed form goes on working. A value that needs Fory meets this error itself.
        }
    }
}
