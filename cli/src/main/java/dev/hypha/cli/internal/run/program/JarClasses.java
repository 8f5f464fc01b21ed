package dev.hypha.cli.internal.run.program;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Reads the classes of a jar without loading them.
final class JarClasses {
    private static final int SMALL_BYTES = 200_000;

    private JarClasses() {}

    /// Their binary names, in order.
    static List<String> withMainMethod(Path jar) throws IOException {
        Set<String> names = new TreeSet<>();
        forEach(jar, type -> {
            if (type.methods().stream().anyMatch(JarClasses::isMain)) {
                names.add(type.thisClass().asInternalName().replace('/', '.'));
            }
        });
        return List.copyOf(names);
    }

    private static boolean isMain(MethodModel method) {
        return method.methodName().equalsString("main")
                && !method.flags().has(AccessFlag.PRIVATE)
                && Set.of("()V", "([Ljava/lang/String;)V")
                        .contains(method.methodType().stringValue());
    }

    /// The files of the classes that the jar uses and does not have, such as `org/slf4j/Logger.class`.
    static Set<String> usedBy(Path jar) throws IOException {
        Set<String> used = new HashSet<>();
        Set<String> own = new HashSet<>();
        forEach(jar, type -> {
            own.add(type.thisClass().asInternalName() + ".class");
            for (var constant : type.constantPool()) {
                if (constant instanceof ClassEntry other
                        && !other.asInternalName().startsWith("java/")) {
                    used.add(other.asInternalName() + ".class");
                }
            }
        });
        used.removeAll(own);
        return used;
    }

    /// Whether a text in its code has a part.
    static boolean hasText(Path jar, String part) throws IOException {
        AtomicBoolean isFound = new AtomicBoolean();
        forEach(jar, type -> {
            for (var constant : type.constantPool()) {
                if (constant instanceof Utf8Entry text && text.stringValue().contains(part)) {
                    isFound.set(true);
                }
            }
        });
        return isFound.get();
    }

    /// Whether the jar has more than what the compiler and Hypha's processor write.
    static boolean hasResources(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .anyMatch(name -> !name.endsWith("/")
                            && !name.endsWith(".class")
                            && !(name.startsWith("META-INF/") && name.contains("hypha")));
        }
    }

    /// The files of the interfaces for which the jar has providers.
    static List<String> servicesOf(Path jar) throws IOException {
        String folder = "META-INF/services/";
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .filter(entry -> !entry.isDirectory() && entry.getName().startsWith(folder))
                    .map(entry -> entry.getName().substring(folder.length()).replace('.', '/') + ".class")
                    .toList();
        }
    }

    /// Whether a class of the jar names a type of JDBC. A large jar is taken to, as reading it takes too long.
    static boolean mayUseJdbc(Path jar) throws IOException {
        if (Files.size(jar) > SMALL_BYTES) {
            return true;
        }
        AtomicBoolean found = new AtomicBoolean();
        forEach(
                jar,
                type -> type.constantPool().forEach(constant -> {
                    if (constant instanceof Utf8Entry text
                            && (text.stringValue().contains("/sql/")
                                    || text.stringValue().contains("jdbc"))) {
                        found.set(true);
                    }
                }));
        return found.get();
    }

    private static void forEach(Path jar, Consumer<ClassModel> action) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().endsWith(".class")) {
                    try (InputStream bytes = zip.getInputStream(entry)) {
                        action.accept(ClassFile.of().parse(bytes.readAllBytes()));
                    } catch (IllegalArgumentException e) {
                        // It is damaged, or for a later Java. The JVM says so if the program needs it.
                    }
                }
            }
        }
    }
}
