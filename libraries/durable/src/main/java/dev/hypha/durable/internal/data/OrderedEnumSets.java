package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.databind.AbstractTypeResolver;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads a set in the order of its JSON if the hashes of its elements differ between processes. Other sets keep the
/// order of their hashes, in which waiting parents have already seen them.
final class OrderedEnumSets extends SimpleModule {
    private static final long serialVersionUID = 1;

    @Override
    public void setupModule(SetupContext context) {
        context.addAbstractTypeResolver(new AbstractTypeResolver() {
            @Override
            public @Nullable JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
                return (type.hasRawClass(Set.class) || type.hasRawClass(HashSet.class))
                                && hashesByIdentity(type.getContentType().getRawClass(), new HashSet<>())
                        ? config.constructSpecializedType(type, LinkedHashSet.class)
                        : null;
            }
        });
    }

    private static boolean hashesByIdentity(Class<?> type, Set<Class<?>> seen) {
        return type.isEnum()
                || type.isArray()
                || (type.isRecord()
                        && seen.add(type)
                        && Stream.of(type.getRecordComponents())
                                .anyMatch(each -> hashesByIdentity(each.getType(), seen)));
    }
}
