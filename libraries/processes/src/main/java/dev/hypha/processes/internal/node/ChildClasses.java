package dev.hypha.processes.internal.node;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.processes.internal.child.ChildMain;
import dev.hypha.processes.internal.link.LogLine;
import dev.hypha.processes.internal.link.Setup;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.internal.CopyableLoader;
import dev.hypha.spi.internal.VisibleDevices;
import java.io.File;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Describes the classes of this JVM, so that a child finds the same ones in the same way.
final class ChildClasses {
    private static final ClassLoader HYPHA = ChildClasses.class.getClassLoader();
    private static final String BOOT_LOADER = "org.springframework.boot.loader.";

    private ChildClasses() {}

    /// The last options of a child's command, which give it Hypha's own loader and its main class.
    static List<String> launch() {
        String main = ChildMain.class.getName();
        if (HYPHA.getClass().getName().startsWith(BOOT_LOADER)) { // only Boot's launcher reads jars within a jar
            return List.of(
                    "-Dloader.main=" + main,
                    "-cp",
                    System.getProperty("java.class.path"),
                    HYPHA.getClass().getPackageName() + ".PropertiesLauncher");
        }
        return List.of("-cp", classPathOf(HYPHA).collect(Collectors.joining(File.pathSeparator)), main);
    }

    private static Stream<String> classPathOf(@Nullable ClassLoader loader) {
        if (loader instanceof URLClassLoader jars) { // as under Maven, or in a server
            return Stream.concat(
                    Stream.of(jars.getURLs())
                            .map(ChildClasses::uriOf)
                            .filter(each -> "file".equals(each.getScheme()))
                            .map(each -> Path.of(each).toString()),
                    classPathOf(jars.getParent()));
        }
        Stream<String> modules = ModuleLayer.boot().configuration().modules().stream()
                .flatMap(each -> each.reference().location().stream())
                .filter(each -> "file".equals(each.getScheme()))
                .map(each -> Path.of(each).toString());
        return Stream.concat(modules, Stream.of(System.getProperty("java.class.path")));
    }

    static Setup setup(ProcessClass owner, RelayedCall.Code code, NodeId node) {
        Map<String, String> types = new HashMap<>();
        code.catalogues().wireTypes().forEach((name, type) -> {
            if (isOfApplication(type, owner)) {
                types.put(name, type.getName());
            }
        });
        return new Setup(
                node,
                loadersOf(owner),
                owner.catalogue().getClass().getName(),
                types,
                code.catalogues().codecs().values().stream()
                        .map(each -> each.getClass().getName())
                        .toList(),
                code.settings(),
                System.getProperties().stringPropertyNames().stream()
                        .collect(Collectors.toMap(name -> name, name -> System.getProperty(name, ""))),
                LogLine.levelOf(LoggerFactory.getLogger(owner.name())),
                VisibleDevices.ofThisProcess());
    }

    /// Hypha's libraries have hundreds of types, which would slow each start. Those in the class's own signatures come
    /// with its catalogue.
    private static boolean isOfApplication(Class<?> type, ProcessClass owner) {
        return !type.getName().startsWith("dev.hypha.")
                || type.getPackageName().equals(owner.getClass().getPackageName());
    }

    private static List<Setup.Loader> loadersOf(ProcessClass owner) {
        List<Setup.Loader> loaders = new ArrayList<>();
        for (ClassLoader each = owner.getClass().getClassLoader(); !HYPHA.equals(each); each = each.getParent()) {
            if (!(each instanceof URLClassLoader jars)) {
                throw new IllegalStateException(
                        "HYP-PROC-002 " + owner.name() + " comes from " + each
                                + ", which has no files that another JVM could read; compile it to a jar or a folder, or set processes.enabled to false");
            }
            List<String> urls =
                    Stream.of(jars.getURLs()).map(url -> uriOf(url).toString()).toList();
            if (each instanceof CopyableLoader copyable) {
                loaders.addFirst(new Setup.Loader(each.getClass().getName(), copyable.setting(), urls));
                break;
            }
            loaders.addFirst(new Setup.Loader(URLClassLoader.class.getName(), "", urls));
        }
        return loaders;
    }

    /// Some loaders leave spaces in their URLs.
    private static URI uriOf(URL url) {
        return URI.create(url.toString().replace(" ", "%20"));
    }
}
