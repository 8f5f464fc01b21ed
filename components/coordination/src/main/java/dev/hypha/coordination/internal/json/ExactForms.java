package dev.hypha.coordination.internal.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.VisibilityChecker;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Forms of JSON for the values that Jackson's plain form changes or cannot read:
///
/// - A value of a sealed type names its alternative, as in streams: `{"@type":"Card","number":"17"}`. Only the
/// permitted
///   classes are ever created.
/// - A record has its components, whatever its getters return.
/// - A [BitSet] is an array of longs.
final class ExactForms extends SimpleModule {
    static final String TYPE_FIELD = "@type";
    private static final long serialVersionUID = 1;

    ExactForms() {
        super("exact-forms");
        addSerializer(BitSet.class, new StdDelegatingSerializer(new StdConverter<BitSet, long[]>() {
            @Override
            public long[] convert(BitSet bits) {
                return bits.toLongArray();
            }
        }));
        addDeserializer(BitSet.class, new StdDelegatingDeserializer<>(new StdConverter<long[], BitSet>() {
            @Override
            public BitSet convert(long[] words) {
                return BitSet.valueOf(words);
            }
        }));
    }

    /// Enums with bodies and some classes of the JDK, such as `ZoneId`, are sealed too, but have forms of their own.
    static boolean isSealed(Class<?> type) {
        return type.isSealed()
                && !type.isEnum()
                && !type.getName().startsWith("java.")
                && !Differences.isAnnotated(type);
    }

    private static Stream<Class<?>> alternatives(Class<?> type) {
        return isSealed(type)
                ? Stream.concat(
                        Stream.of(type).filter(_ -> !Modifier.isAbstract(type.getModifiers())),
                        Stream.of(Objects.requireNonNull(type.getPermittedSubclasses()))
                                .flatMap(ExactForms::alternatives))
                : Stream.of(type);
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.appendAnnotationIntrospector(new Introspector());
    }

    private static final class Introspector extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public @Nullable TypeResolverBuilder<?> findTypeResolver(
                MapperConfig<?> config, AnnotatedClass type, JavaType base) {
            return isSealed(type.getRawType())
                    ? new StdTypeResolverBuilder()
                            .init(JsonTypeInfo.Id.NAME, null)
                            .inclusion(JsonTypeInfo.As.PROPERTY)
                            .typeProperty(TYPE_FIELD)
                    : null;
        }

        @Override
        public @Nullable List<NamedType> findSubtypes(Annotated type) {
            return type instanceof AnnotatedClass && isSealed(type.getRawType())
                    ? alternatives(type.getRawType())
                            .map(each -> new NamedType(each, each.getSimpleName()))
                            .toList()
                    : null;
        }

        /// Names the accessor of a component explicitly, so that it wins against a getter of the same name.
        @Override
        public @Nullable PropertyName findNameForSerialization(Annotated member) {
            return member instanceof AnnotatedMethod method && isAccessor(method.getAnnotated())
                    ? PropertyName.USE_DEFAULT
                    : null;
        }

        @Override
        public VisibilityChecker<?> findAutoDetectVisibility(AnnotatedClass type, VisibilityChecker<?> usual) {
            return type.getRawType().isRecord()
                    ? usual.withGetterVisibility(JsonAutoDetect.Visibility.NONE)
                            .withIsGetterVisibility(JsonAutoDetect.Visibility.NONE)
                    : usual;
        }

        private static boolean isAccessor(Method method) {
            return method.getDeclaringClass().isRecord()
                    && Stream.of(method.getDeclaringClass().getRecordComponents())
                            .anyMatch(each -> each.getAccessor().equals(method));
        }
    }
}
