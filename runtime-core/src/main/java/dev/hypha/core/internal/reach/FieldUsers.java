package dev.hypha.core.internal.reach;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.NameAndTypeEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the classes that may change some fields by their constant pools alone. Reading the code of all classes takes
/// seconds in a large program.
record FieldUsers(ProgramClasses classes) {
    /// Those of the program's classes that name one of the fields, or a method that returns one.
    List<ClassModel> of(Set<FieldModel> fields) {
        List<ClassModel> all = classes.allOwn();
        // The code of any class may lead to a further archive, which then counts for the hash.
        if (namesFurtherArchive(all)) {
            return all;
        }
        Set<String> names = new HashSet<>();
        fields.forEach(field -> names.add(field.fieldName().stringValue()));
        List<String> getters = all.stream()
                .filter(type -> namesMember(type, names))
                .flatMap(type -> type.methods().stream())
                .filter(method -> returnedBy(method)
                        .filter(access -> names.contains(access.name().stringValue()))
                        .isPresent())
                .map(method -> method.methodName().stringValue())
                .toList();
        names.addAll(getters);
        return all.stream().filter(type -> namesMember(type, names)).toList();
    }

    /// The access to a field with which a method ends.
    static Optional<FieldInstruction> returnedBy(MethodModel method) {
        List<CodeElement> code = Invocation.codeOf(method);
        return code.size() >= 2 && code.get(code.size() - 2) instanceof FieldInstruction returned
                ? Optional.of(returned)
                : Optional.empty();
    }

    private boolean namesFurtherArchive(List<ClassModel> all) {
        Set<String> seen = new HashSet<>();
        all.forEach(type -> seen.add(ProgramClasses.nameOf(type)));
        for (ClassModel type : all) {
            for (PoolEntry entry : type.constantPool()) {
                if (entry instanceof ClassEntry named
                        && seen.add(named.asInternalName())
                        && classes.wouldBeOwn(named.asInternalName())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean namesMember(ClassModel type, Set<String> names) {
        for (PoolEntry entry : type.constantPool()) {
            if (entry instanceof NameAndTypeEntry member
                    && names.contains(member.name().stringValue())) {
                return true;
            }
        }
        return false;
    }
}
