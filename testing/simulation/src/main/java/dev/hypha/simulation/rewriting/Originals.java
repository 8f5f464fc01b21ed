package dev.hypha.simulation.rewriting;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The class files as they were compiled, by their internal names.
final class Originals {
    private final ClassLoader loader;
    private final ClassFile format;
    private final Map<String, Optional<ClassModel>> models = new HashMap<>();

    Originals(ClassLoader loader) {
        this.loader = loader;
        this.format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(loader).cached()));
    }

    ClassFile format() {
        return format;
    }

    Optional<ClassModel> find(String name) {
        return models.computeIfAbsent(name, _ -> {
            try (InputStream in = loader.getResourceAsStream(name + ".class")) {
                return in == null ? Optional.empty() : Optional.of(format.parse(in.readAllBytes()));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the class " + name, e);
            }
        });
    }

    boolean isSubtype(String name, String of) {
        return name.equals(of)
                || find(name).stream()
                        .flatMap(model -> Stream.concat(model.superclass().stream(), model.interfaces().stream()))
                        .anyMatch(above -> isSubtype(above.asInternalName(), of));
    }

    boolean isVolatile(String owner, String field) {
        ClassModel model = find(owner).orElse(null);
        if (model == null) {
            return false;
        }
        for (FieldModel each : model.fields()) {
            if (each.fieldName().equalsString(field)) {
                return each.flags().has(AccessFlag.VOLATILE);
            }
        }
        return model.superclass()
                .filter(above -> isVolatile(above.asInternalName(), field))
                .isPresent();
    }

    static ClassDesc describe(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }
}
