package dev.hypha.cli.internal.classpath;

import dev.hypha.spi.internal.CopyableLoader;
import dev.hypha.spi.internal.SharedApi;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSource;
import java.sql.Driver;
import java.sql.DriverManager;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Gives the user's functions their own versions of libraries that Hypha has too. It loads the user's jars, and then
/// Hypha's libraries a second time, so that these link against the user's versions. Only the API is shared.
public final class FunctionsLoader extends URLClassLoader implements CopyableLoader {
    static {
        registerAsParallelCapable();
    }

    /// These find their plug-ins by the context class loader, and there is one of each in a process.
    private static final List<String> ONCE = List.of("ch.qos.logback.", "io.opentelemetry.");

    private static final String SERVICES = "META-INF/services/";
    private static final String OF_RUN = " of a run";

    private final String setting;
    private final URLClassLoader user;
    private final URLClassLoader own;
    private final List<String> shared;

    /// The [JarOrigin]s, by the URLs of the copies.
    private final Map<String, URL> origins = new HashMap<>();

    /// @param others all entries of the class path that are not the user's
    public FunctionsLoader(List<ClassPathEntry> user, List<ClassPathEntry> others) throws MalformedURLException {
        this(
                Integer.toString(user.size()),
                urls(Stream.concat(user.stream(), others.stream()).toList()));
    }

    /// @param setting how many of the first entries are the user's, and whether it is [#forRun]
    FunctionsLoader(String setting, URL[] entries) {
        super("functions", entries, getPlatformClassLoader());
        this.setting = setting;
        int userEntries = Integer.parseInt(setting.replace(OF_RUN, ""));
        user = new URLClassLoader(Arrays.copyOf(entries, userEntries), null);
        own = new URLClassLoader(Arrays.copyOfRange(entries, userEntries, entries.length), null);
        shared = Stream.concat(SharedApi.prefixes(this, hypha()).stream(), ONCE.stream())
                .toList();
        for (URL each : user.getURLs()) {
            JarOrigin.of(Path.of(URI.create(each.toString())))
                    .ifPresent(origin -> origins.put(each.toString(), origin));
        }
    }

    /// Whether some classes report another place than that from which they are loaded.
    boolean hasCopies() {
        return !origins.isEmpty();
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        @Nullable URL file = hasCopies() ? findResource(name.replace('.', '/') + ".class") : null;
        try {
            if (file != null && file.openConnection() instanceof JarURLConnection entry) {
                @Nullable URL origin = origins.get(entry.getJarFileURL().toString());
                if (origin != null) {
                    return defineFrom(name, entry, origin);
                }
            }
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
        return super.findClass(name);
    }

    private Class<?> defineFrom(String name, JarURLConnection entry, URL origin) throws IOException {
        entry.setUseCaches(true); // else closing the stream closes the jar, whose manifest is still needed
        byte[] bytes;
        try (InputStream in = entry.getInputStream()) {
            bytes = in.readAllBytes();
        }
        String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        synchronized (origins) { // two threads may load the first classes of a package
            if (!packageName.isEmpty() && getDefinedPackage(packageName) == null && entry.getManifest() != null) {
                definePackage(packageName, entry.getManifest(), origin);
            }
        }
        return defineClass(
                name,
                bytes,
                0,
                bytes.length,
                new CodeSource(origin, entry.getJarEntry().getCodeSigners()));
    }

    @Override
    public String setting() {
        return setting;
    }

    /// A loader in which the user's libraries find none of Hypha's as their plug-ins. Under `java` and on hosts, these
    /// are not there.
    public FunctionsLoader forRun() {
        return new FunctionsLoader(setting + OF_RUN, getURLs());
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        return setting.endsWith(OF_RUN) && name.startsWith(SERVICES) && isOfUser(name.substring(SERVICES.length()))
                ? user.findResources(name)
                : super.findResources(name);
    }

    private boolean isOfUser(String type) {
        return shared.stream().noneMatch(type::startsWith)
                && user.findResource(type.replace('.', '/') + ".class") != null;
    }

    private static ClassLoader hypha() {
        return FunctionsLoader.class.getClassLoader();
    }

    private static URL[] urls(List<ClassPathEntry> entries) throws MalformedURLException {
        URL[] urls = new URL[entries.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = entries.get(i).path().toUri().toURL();
        }
        return urls;
    }

    /// Whether Hypha's version of a package wins.
    ///
    /// @param name with slashes
    boolean shares(String name) {
        return shared.stream().anyMatch((name.replace('/', '.') + ".")::startsWith);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return shared.stream().anyMatch(name::startsWith) && own.findResource(name.replace('.', '/') + ".class") != null
                ? hypha().loadClass(name)
                : super.loadClass(name, resolve);
    }

    /// Makes it the loader in which this thread, those that it starts, and the common pool find functions.
    public void makeContext() {
        Thread.currentThread().setContextClassLoader(this);
        CommonPoolThreads.use(this);
    }

    /// As [#makeContext], and registers its JDBC drivers.
    public void install() {
        var _ = DriverManager.getDrivers(); // those for Hypha's own use, by the present context class loader
        makeContext();
        Iterator<Driver> drivers = ServiceLoader.load(Driver.class, this).iterator();
        try {
            drivers.forEachRemaining(_ -> {}); // they register themselves
        } catch (ServiceConfigurationError | LinkageError e) {
            // As DriverManager does: a function that needs the driver finds none.
        }
    }
}
