package dev.hypha.transport.internal;

import dev.hypha.spi.internal.JarVersions;
import dev.hypha.spi.internal.NodeLog;
import hypha.shaded.io.netty.util.internal.PlatformDependent;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Loads the application's native library of BoringSSL for Hypha's own copy of Netty. The library takes the package of
/// its classes from the name of its file, so a renamed copy shares nothing with the application's Netty.
final class BoringSslLibrary {
    private static final Logger LOG = NodeLog.of(BoringSslLibrary.class);
    private static final String ARTIFACT = "netty-tcnative-boringssl-static";

    static final boolean IS_LOADED = load();

    private BoringSslLibrary() {}

    private static boolean load() {
        ClassLoader loader = BoringSslLibrary.class.getClassLoader();
        String name = "netty_tcnative_" + PlatformDependent.normalizedOs() + "_" + PlatformDependent.normalizedArch();
        String resource = "META-INF/native/" + System.mapLibraryName(name).replace(".dylib", ".jnilib");
        @Nullable URL library = loader.getResource(resource);
        if (library == null) {
            return false;
        }
        try {
            Optional<String> wanted = JarVersions.read(loader.getResource("hypha/shaded/tcnative.properties"));
            Optional<String> found = JarVersions.beside(loader, resource, JarVersions.resource("io.netty", ARTIFACT));
            if (found.isEmpty() || !found.equals(wanted)) { // another version could crash the JVM
                LOG.info(
                        "nodes use the JDK's TLS: BoringSSL needs {} {}, and the class path has {}",
                        ARTIFACT,
                        wanted.orElse("in Hypha's version"),
                        found.orElse("an unknown version"));
                return false;
            }
            loadCopy(library, System.mapLibraryName("hypha_shaded_" + name));
            return true;
        } catch (IOException | RuntimeException | LinkageError e) {
            LOG.info("nodes use the JDK's TLS, as {} cannot be loaded: {}", library, e.toString());
            return false;
        }
    }

    @SuppressWarnings("restricted") // the manual asks for --enable-native-access
    private static void loadCopy(URL library, String name) throws IOException {
        int dot = name.lastIndexOf('.');
        File folder = new File(System.getProperty(
                "io.netty.native.workdir", PlatformDependent.tmpdir().getPath()));
        File copy = Files.createTempFile(
                        Files.createDirectories(folder.toPath()), name.substring(0, dot), name.substring(dot))
                .toFile();
        try {
            try (InputStream in = library.openStream();
                    OutputStream out = Files.newOutputStream(copy.toPath())) {
                in.transferTo(out);
            }
            System.load(copy.getAbsolutePath());
        } finally {
            if (!copy.delete()) {
                copy.deleteOnExit(); // Windows keeps a loaded library
            }
        }
    }
}
