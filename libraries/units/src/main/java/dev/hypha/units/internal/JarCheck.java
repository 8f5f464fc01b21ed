package dev.hypha.units.internal;

import dev.hypha.units.UnitException;
import dev.hypha.units.spi.UnitFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/// Finds what would otherwise fail only when a call loads a class. It runs no code of the unit.
final class JarCheck {
    private static final int HEADER_BYTES = 8;
    private static final int MAJOR_OF_JAVA_0 = 44;
    private static final int MINOR_OF_PREVIEW = 0xffff;

    private JarCheck() {}

    static void check(UnitFiles unit) throws IOException {
        boolean offersCode = false;
        for (Map.Entry<String, Path> file : unit.files()) {
            String name = file.getKey() + " of " + unit.version();
            try (ZipFile jar = new ZipFile(file.getValue().toFile())) {
                for (ZipEntry each : Collections.list(jar.entries())) {
                    offersCode |= each.getName().startsWith("META-INF/services/dev.hypha.");
                    check(name, jar, each);
                }
            } catch (ZipException | EOFException e) {
                throw new UnitException("HYP-UNIT-005 " + name + " is no jar, or a damaged one (" + e.getMessage()
                        + "); build it again");
            }
        }
        if (!unit.options().isEmpty()) {
            throw new UnitException("HYP-UNIT-006 " + unit.version() + " has the options "
                    + unit.options().keySet() + ", and jars take none; leave them out");
        } else if (!offersCode) {
            throw new UnitException(
                    "HYP-UNIT-006 " + unit.version() + " has no functions and no extension; compile it"
                            + " with the annotation processor dev.hypha:processor, and keep META-INF/services if you merge jars");
        }
    }

    private static void check(String name, ZipFile jar, ZipEntry entry) throws IOException {
        String path = entry.getName();
        if (path.startsWith("BOOT-INF/")) {
            throw new UnitException("HYP-UNIT-006 " + name + " is an executable jar of Spring Boot, and a unit has no"
                    + " Spring context; deploy the plain jar with its libraries");
        } else if (!path.endsWith(".class") || path.startsWith("META-INF/") || path.endsWith("module-info.class")) {
            return;
        }
        try (InputStream in = jar.getInputStream(entry)) {
            ByteBuffer header = ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(HEADER_BYTES), HEADER_BYTES));
            int java = header.getChar(6) - MAJOR_OF_JAVA_0;
            int own = Runtime.version().feature();
            if (header.getInt(0) == 0xcafebabe
                    && (java > own || (header.getChar(4) == MINOR_OF_PREVIEW && java < own))) {
                throw new UnitException("HYP-UNIT-006 " + path + " in " + name + " is compiled for Java " + java
                        + ", and the worker runs Java " + own + "; compile it with --release " + own);
            }
        }
    }
}
