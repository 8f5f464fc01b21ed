package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.codec.CatalogueSet;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The annotation processor admits types of the JDK and of the runtime in signatures by a list of its own. The codec
/// has another one, as neither module depends on the other. Tests of the codec try every type of the codec's list.
class SignatureTypesTest {
    @Test
    void theCodecKnowsEveryTypeThatSignaturesAdmit() throws ReflectiveOperationException {
        Set<Object> admitted = elementsOf("dev.hypha.processor.KnownTypes", _ -> true);
        Set<Object> known =
                elementsOf("dev.hypha.codec.JdkTypes", Set.of("IMMUTABLE", "LEAVES", "CONTAINERS")::contains);
        known.addAll(elementsOf("dev.hypha.codec.TypeTable", "RUNTIME_TYPES"::equals));

        Class<?> forms = Class.forName("dev.hypha.codec.PlainForms");
        Constructor<?> create = forms.getDeclaredConstructor(CatalogueSet.class);
        Method types = forms.getDeclaredMethod("types");
        create.setAccessible(true);
        types.setAccessible(true);
        ((Stream<?>) types.invoke(create.newInstance(CatalogueSet.of()))).forEach(known::add);
        Set<String> unknown = new TreeSet<>();
        for (Object name : admitted) {
            Class<?> type = Class.forName(((String) name).replace("Map.", "Map$"));
            boolean hasInstances = !Modifier.isAbstract(type.getModifiers());
            if (hasInstances ? !known.contains(type) : known.stream().noneMatch(each -> isSubtype(each, type))) {
                unknown.add(type.getName());
            }
        }

        assertTrue(admitted.size() > 50, "the comparison is blind: it saw few types");
        assertEquals(Set.of(), unknown, "add these types to JdkTypes or TypeTable of the codec");
    }

    private static boolean isSubtype(Object known, Class<?> type) {
        return type.isAssignableFrom((Class<?>) known);
    }

    /// The elements of the constants of a class that are collections.
    private static Set<Object> elementsOf(String owner, Predicate<String> names) throws ReflectiveOperationException {
        Set<Object> elements = new HashSet<>();
        for (Field each : Class.forName(owner).getDeclaredFields()) {
            if (Modifier.isStatic(each.getModifiers()) && names.test(each.getName())) {
                each.setAccessible(true);
                if (each.get(null) instanceof Collection<?> list) {
                    elements.addAll(list);
                }
            }
        }
        return elements;
    }
}
