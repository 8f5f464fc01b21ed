package dev.hypha.core.internal.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The tests of this module are the program.
class FieldUsersTest {
    private static List<MethodModel> methodsOf(List<ClassModel> types) {
        return types.stream().flatMap(type -> type.methods().stream()).toList();
    }

    @Test
    @Tag("large")
    void theClassesThatItFindsChangeWhatAllClassesChange() throws IOException {
        try (Archives archives = new Archives(getClass().getClassLoader())) {
            ProgramClasses classes = new ProgramClasses(archives, "dev/hypha/core/TestFunctions");
            assertTrue(classes.own("dev/hypha/core/TestFunctions").isPresent());
            StaticFields statics = new StaticFields(classes);
            List<ClassModel> all = classes.allOwn();
            Set<FieldModel> fields = all.stream()
                    .flatMap(type -> type.fields().stream())
                    .filter(field -> field.flags().has(AccessFlag.STATIC)
                            && field.fieldName().stringValue().hashCode() % 4 == 0)
                    .collect(Collectors.toSet());
            Set<FieldModel> changed = statics.changedBy(methodsOf(all), fields);
            assertTrue(!changed.isEmpty() && changed.size() < fields.size());

            for (FieldModel field : changed) {
                List<ClassModel> users = new FieldUsers(classes).of(statics.withHeld(Set.of(field)));

                assertTrue(users.size() < all.size());
                assertEquals(Set.of(field), statics.changedBy(methodsOf(users), Set.of(field)));
            }
        }
    }
}
