package dev.hypha.stream.internal.files.values;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.WritableTypeId;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeIdResolver;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.jsontype.impl.AsPropertyTypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.impl.AsPropertyTypeSerializer;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.hypha.stream.internal.data.Codecs;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Gives each value of a sealed interface the name of its alternative, as in `{"@type":"Deposit","cents":500}`. A
/// constant of an enum stays a text if no other alternative has its name. Only the permitted classes are ever created.
final class SealedTypes extends SimpleModule {
    static final String NAME_FIELD = "@type";

    SealedTypes() {
        super("sealed-types");
    }

    /// Whether a type is a sealed interface whose JSON its author has left open.
    static boolean covers(Class<?> type) {
        return type.isSealed()
                && type.isInterface()
                && Records.jacksonAnnotations(type).findAny().isEmpty();
    }

    @Override
    public void setupModule(SetupContext context) {
        context.appendAnnotationIntrospector(new NopAnnotationIntrospector() {
            @Override
            public @Nullable TypeResolverBuilder<?> findTypeResolver(
                    MapperConfig<?> config, AnnotatedClass type, JavaType base) {
                return covers(type.getRawType()) ? new Names() : null;
            }

            @Override
            public @Nullable List<NamedType> findSubtypes(Annotated type) {
                return type instanceof AnnotatedClass && covers(type.getRawType())
                        ? Codecs.alternatives(type.getRawType())
                                .map(each -> new NamedType(each, each.getSimpleName()))
                                .toList()
                        : null;
            }
        });
    }

    /// The constants of a type's enums whose names occur once, by these names.
    private static Map<String, Object> constants(JavaType sealed) {
        Map<String, List<Object>> byName = Codecs.alternatives(sealed.getRawClass())
                .filter(Class::isEnum)
                .<Object>flatMap(each -> Stream.of(each.getEnumConstants()))
                .collect(Collectors.groupingBy(constant -> ((Enum<?>) constant).name()));
        return byName.entrySet().stream()
                .filter(each -> each.getValue().size() == 1)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().getFirst()));
    }

    private static final class Names extends StdTypeResolverBuilder {
        Names() {
            super(JsonTypeInfo.Id.NAME, JsonTypeInfo.As.PROPERTY, NAME_FIELD);
        }

        @Override
        public TypeSerializer buildTypeSerializer(
                SerializationConfig config, JavaType base, Collection<NamedType> subtypes) {
            return new NameWriter(
                    super.buildTypeSerializer(config, base, subtypes).getTypeIdResolver(), constants(base));
        }

        @Override
        public TypeDeserializer buildTypeDeserializer(
                DeserializationConfig config, JavaType base, Collection<NamedType> subtypes) {
            return new NameReader(
                    base, super.buildTypeDeserializer(config, base, subtypes).getTypeIdResolver());
        }
    }

    private static final class NameWriter extends AsPropertyTypeSerializer {
        private final Map<String, Object> constants;

        NameWriter(TypeIdResolver names, Map<String, Object> constants) {
            super(names, null, NAME_FIELD);
            this.constants = constants;
        }

        @Override
        public NameWriter forProperty(BeanProperty property) {
            return this;
        }

        private boolean isPlain(WritableTypeId id) {
            return id.forValue instanceof Enum<?> constant && constants.containsKey(constant.name());
        }

        @Override
        public WritableTypeId writeTypePrefix(JsonGenerator out, WritableTypeId id) throws IOException {
            return isPlain(id) ? id : super.writeTypePrefix(out, id);
        }

        @Override
        public WritableTypeId writeTypeSuffix(JsonGenerator out, WritableTypeId id) throws IOException {
            return isPlain(id) ? id : super.writeTypeSuffix(out, id);
        }
    }

    private static final class NameReader extends AsPropertyTypeDeserializer {
        private final Map<String, Object> constants;

        NameReader(JavaType base, TypeIdResolver names) {
            super(base, names, NAME_FIELD, false, null, JsonTypeInfo.As.PROPERTY, true);
            constants = constants(base);
        }

        @Override
        public TypeDeserializer forProperty(BeanProperty property) {
            return this;
        }

        @Override
        public Object deserializeTypedFromObject(JsonParser in, DeserializationContext context) throws IOException {
            Object constant = in.hasToken(JsonToken.VALUE_STRING) ? constants.get(in.getText()) : null;
            return constant == null ? super.deserializeTypedFromObject(in, context) : constant;
        }
    }
}
