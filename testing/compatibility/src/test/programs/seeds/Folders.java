package seeds;

import module java.base;
import dev.hypha.compatibility.SeedInput;

/// The folders in which inputs store their work.
final class Folders {
    /// Returns the input's own folder for the release that begins its work, and otherwise a copy of that.
    static Path of(Path ofInput, String option, Path work) throws IOException {
        if (option.equals(SeedInput.BEGIN)) {
            return Files.createDirectories(ofInput);
        }
        Path copy = Files.createTempDirectory(work, "input");
        if (Files.exists(ofInput)) {
            try (Stream<Path> all = Files.walk(ofInput)) {
                for (Path each : all.skip(1).toList()) {
                    Files.copy(each, copy.resolve(ofInput.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
        return copy;
    }

    /// The modes of new files must not depend on who runs the tests.
    @SuppressWarnings("restricted") // Java has no other way to set it
    static void setUsualUmask() {
        Linker linker = Linker.nativeLinker();
        MethodHandle umask = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("umask"), FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));
        try {
            umask.invokeExact(022);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
