package dev.hypha.cli.internal.classpath;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.jar.JarFile;
import org.bouncycastle.asn1.ASN1Integer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import picocli.CommandLine;

class ClassJarsTest {
    @TempDir
    private Path copies;

    private static String jarOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    @Test
    void jarsThatTheJvmCanCacheStay() throws Exception {
        assertEquals(jarOf(Logger.class), ClassJars.of(jarOf(Logger.class), copies));
    }

    @Test
    void oldClassesGetValidStackMaps() throws Exception {
        ClassFile classes = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofClassLoading(getClass().getClassLoader())));
        try (JarFile copy = new JarFile(ClassJars.of(jarOf(CommandLine.class), copies))) {
            byte[] bytes = copy.getInputStream(copy.getEntry("picocli/CommandLine.class"))
                    .readAllBytes();

            assertEquals(ClassFile.JAVA_6_VERSION, classes.parse(bytes).majorVersion());
            assertEquals(List.of(), classes.verify(bytes));
        }
    }

    @Test
    void aSignedJarLosesOnlyItsSignatureAndIsCopiedOnce() throws Exception {
        Path path = Path.of(ClassJars.of(jarOf(ASN1Integer.class), copies));
        FileTime written = Files.getLastModifiedTime(path);

        try (JarFile copy = new JarFile(ClassJars.of(jarOf(ASN1Integer.class), copies))) {
            assertTrue(copy.stream().noneMatch(entry -> entry.getName().endsWith(".SF")));
            assertTrue(copy.isMultiRelease());
        }
        assertEquals(written, Files.getLastModifiedTime(path));
    }
}
