package dev.hypha.cli.internal.classpath;

import dev.hypha.spi.internal.AtomicFiles;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Turns a class path into one whose classes the JVM can keep in its cache. The originals stay as they are.
///
/// - Folders become jars beside them.
/// - Signed jars are copied without their signatures, which the JVM would verify at every start.
/// - Classes for Java 5, such as those of picocli, get the stack maps that the JVM needs to verify them in advance.
///
/// The same classes give the same bytes, and a jar that has them already is not touched: the JVM compares its time.
/// Programs that run with an older jar keep the file that they opened.
public final class ClassJars {
    private static final FileTime TIME = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));
    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");
    private static final String MANIFEST = "META-INF/MANIFEST.MF";
    private static final String CONVERTED = "converted for the cache of classes";
    private static final int VERSION_OFFSET = 6;

    private ClassJars() {}

    /// Converts this JVM's class path, and prints the new one.
    ///
    /// @param arguments the folder for the copies of jars
    /// @throws IOException if an entry cannot be read, or a jar not written
    public static void main(String[] arguments) throws IOException {
        System.out.println(of(System.getProperty("java.class.path"), Path.of(arguments[0])));
    }

    /// Converts a class path. Entries that do not exist are left out.
    static String of(String classPath, Path copies) throws IOException {
        StringJoiner jars = new StringJoiner(File.pathSeparator);
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            if (entry.isEmpty() || !Files.exists(path)) {
                continue;
            }
            if (Files.isDirectory(path)) {
                jars.add(pack(path, path.resolveSibling(path.getFileName() + ".jar")));
            } else if (isCacheable(path)) {
                jars.add(entry);
            } else {
                try (FileSystem content = FileSystems.newFileSystem(path)) {
                    jars.add(pack(
                            content.getPath("/"),
                            Files.createDirectories(copies).resolve(path.getFileName())));
                }
            }
        }
        return jars.toString();
    }

    /// Whether a jar is one that this class has written.
    static boolean isConverted(Path jar) throws IOException {
        if (Files.isDirectory(jar)) {
            return false;
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return CONVERTED.equals(zip.getComment());
        }
    }

    private static boolean isCacheable(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            Optional<? extends ZipEntry> sample = zip.stream()
                    .filter(each ->
                            each.getName().endsWith(".class") && !each.getName().contains("-"))
                    .findFirst();
            return zip.stream()
                            .noneMatch(each -> SIGNATURE.matcher(each.getName()).matches())
                    && (sample.isEmpty()
                            || !isForJava5(zip.getInputStream(sample.get()).readAllBytes()));
        }
    }

    private static boolean isForJava5(byte[] classFile) {
        return ByteBuffer.wrap(classFile).getShort(VERSION_OFFSET) == ClassFile.JAVA_5_VERSION;
    }

    /// Writes a folder as a jar, without `.git`, `.env` and the like at its top. Returns the jar's path.
    public static String pack(Path folder, Path jar) throws IOException {
        Path made = jar.resolveSibling(
                jar.getFileName() + "." + ProcessHandle.current().pid());
        try {
            try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(made)))) {
                zip.setComment(CONVERTED);
                write(folder, zip);
            }
            if (!Files.exists(jar) || Files.mismatch(made, jar) >= 0) {
                AtomicFiles.rename(made, jar);
            }
        } finally {
            Files.deleteIfExists(made);
        }
        return jar.toString();
    }

    private static void write(Path folder, ZipOutputStream zip) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            // Folders too, by which a program lists its resources.
            files = all.skip(1)
                    .filter(each -> !folder.relativize(each).toString().startsWith("."))
                    .filter(each -> Files.isRegularFile(each) || Files.isDirectory(each))
                    .sorted()
                    .toList();
        }
        for (Path file : files) {
            String name = folder.relativize(file).toString().replace(File.separatorChar, '/');
            if (SIGNATURE.matcher(name).matches()) {
                continue;
            }
            boolean isFolder = Files.isDirectory(file);
            byte[] bytes = isFolder ? new byte[0] : converted(name, Files.readAllBytes(file));
            ZipEntry entry = new ZipEntry(isFolder ? name + "/" : name);
            entry.setLastModifiedTime(TIME);
            entry.setMethod(ZipEntry.STORED); // unpacking takes longer than reading
            entry.setSize(bytes.length);
            CRC32 sum = new CRC32();
            sum.update(bytes);
            entry.setCrc(sum.getValue());
            zip.putNextEntry(entry);
            zip.write(bytes);
        }
    }

    private static byte[] converted(String name, byte[] bytes) throws IOException {
        if (name.equals(MANIFEST)) {
            Manifest manifest = new Manifest(new ByteArrayInputStream(bytes));
            manifest.getEntries().clear(); // a digest for each class
            ByteArrayOutputStream shorter = new ByteArrayOutputStream();
            manifest.write(shorter);
            return shorter.toByteArray();
        }
        return name.endsWith(".class") && isForJava5(bytes) ? withStackMaps(bytes) : bytes;
    }

    private static byte[] withStackMaps(byte[] bytes) {
        ClassFile classes = ClassFile.of(
                ClassFile.ClassHierarchyResolverOption.of(
                        ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader())),
                ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        ClassTransform newer = (builder, element) -> builder.with(
                element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_6_VERSION, 0) : element);
        try {
            return classes.transformClass(
                    classes.parse(bytes),
                    newer.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
        } catch (IllegalArgumentException e) {
            return bytes; // it refers to a class that is missing; the JVM loads it without the cache
        }
    }
}
