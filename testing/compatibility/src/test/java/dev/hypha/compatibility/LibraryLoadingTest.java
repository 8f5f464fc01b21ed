package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.Library;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Every command loads the declarations of all libraries, so they must not load anything else.
class LibraryLoadingTest {
    @Test
    void loadingTheLibrariesLoadsNoEngine() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (Path entry : ClassPath.all()) {
            urls.add(entry.toUri().toURL());
        }
        Set<String> loaded = new TreeSet<>();
        Set<String> declarations = new TreeSet<>();
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
                    @Override
                    protected Class<?> findClass(String name) throws ClassNotFoundException {
                        loaded.add(name);
                        return super.findClass(name);
                    }
                }) {
            Class<?> libraries = loader.loadClass(Libraries.class.getName());
            Object found = libraries.getMethod("find").invoke(null);
            for (Object library : (List<?>) libraries.getMethod("all").invoke(found)) {
                declarations.add(library.getClass().getName());
                for (String question : List.of("keys", "quietLoggers")) {
                    loader.loadClass(Library.class.getName())
                            .getMethod(question)
                            .invoke(library);
                }
            }
        }
        assertTrue(declarations.size() > 5, "the test is blind: it saw " + declarations);
        loaded.removeAll(declarations);
        loaded.removeIf(name -> name.startsWith(Library.class.getPackageName()));
        assertEquals(Set.of(), loaded);
    }
}
