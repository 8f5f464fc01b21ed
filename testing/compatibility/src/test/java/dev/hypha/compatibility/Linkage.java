package dev.hypha.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the classes, methods and fields that code refers to, and that other versions of its libraries lack.
final class Linkage {
    private final ClassLoader libraries;
    private final Predicate<String> isChecked;
    private final Map<String, Optional<ClassModel>> models = new HashMap<>();

    /// @param isChecked gets the names of classes, with slashes
    Linkage(ClassLoader libraries, Predicate<String> isChecked) {
        this.libraries = libraries;
        this.isChecked = isChecked;
    }

    List<String> missingFor(byte[] classFile) {
        ClassModel user = ClassFile.of().parse(classFile);
        List<String> missing = new ArrayList<>();
        for (PoolEntry entry : user.constantPool()) {
            if (entry instanceof ClassEntry type
                    && isChecked.test(type.asInternalName())
                    && find(type).isEmpty()) {
                missing.add(type.asInternalName());
            } else if (entry instanceof MemberRefEntry member
                    && isChecked.test(member.owner().asInternalName())
                    && !has(member.owner(), member)) {
                missing.add(
                        member.owner().asInternalName() + "." + member.name().stringValue());
            }
        }
        return missing.stream()
                .map(each -> user.thisClass().asInternalName() + " needs " + each)
                .toList();
    }

    private boolean has(ClassEntry owner, MemberRefEntry member) {
        return find(owner)
                .filter(type -> type.methods().stream()
                                .anyMatch(each -> each.methodName().equals(member.name())
                                        && each.methodType().equals(member.type()))
                        || type.fields().stream()
                                .anyMatch(each -> each.fieldName().equals(member.name()))
                        || Stream.concat(type.superclass().stream(), type.interfaces().stream())
                                .anyMatch(each -> has(each, member)))
                .isPresent();
    }

    private Optional<ClassModel> find(ClassEntry type) {
        return models.computeIfAbsent(type.asInternalName(), name -> {
            try (InputStream in = libraries.getResourceAsStream(name + ".class")) {
                return in == null
                        ? Optional.empty()
                        : Optional.of(ClassFile.of().parse(in.readAllBytes()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
