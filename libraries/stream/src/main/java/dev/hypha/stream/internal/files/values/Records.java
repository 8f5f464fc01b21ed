package dev.hypha.stream.internal.files.values;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import dev.hypha.spi.internal.OnceLog;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes Jackson write only the fields of a record, and read them with a [RecordReader].
final class Records extends SimpleModule {
    private static final OnceLog LOG = new OnceLog(Records.class);

    /// With any other annotation, Jackson reads the record itself.
    private static final Set<Class<?>> UNDERSTOOD = Set.of(JsonProperty.class, JsonAlias.class, JsonFormat.class);

    /// @param events the type whose fields may have other names
    /// @param names those names, by the field
    Records(Class<?> events, Map<String, String> names, boolean writesGetters) {
        super("records");
        setSerializerModifier(new BeanSerializerModifier() {
            @Override
            public List<BeanPropertyWriter> changeProperties(
                    SerializationConfig config, BeanDescription type, List<BeanPropertyWriter> all) {
                Set<String> getters = type.isRecordType() && !writesGetters ? mereGetters(type) : Set.of();
                if (all.removeIf(property -> getters.contains(property.getName()))) {
                    LOG.warn(
                            type.getBeanClass().getName(),
                            "the JSON of " + type.getBeanClass().getName() + " leaves out " + new TreeSet<>(getters)
                                    + ", which only getters give; put @JsonProperty on a getter to write it, or @JsonIgnore to end this warning");
                }
                return all;
            }
        });
        setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription type, JsonDeserializer<?> jackson) {
                Map<String, String> own = type.getBeanClass() == events ? names : Map.of();
                if (isPlainRecord(type.getBeanClass())) {
                    return new RecordReader(jackson, own);
                } else if (!own.isEmpty()) {
                    throw new IllegalArgumentException(
                            events.getSimpleName()
                                    + " has annotations of Jackson, so name its fields with @JsonProperty instead of the option 'fields'");
                }
                return jackson;
            }
        });
    }

    /// The properties that only a method such as `getSecret()` gives a record.
    private static Set<String> mereGetters(BeanDescription type) {
        Set<String> fields = Stream.of(type.getBeanClass().getRecordComponents())
                .map(RecordComponent::getName)
                .collect(Collectors.toSet());
        return type.findProperties().stream()
                .filter(each -> !each.isExplicitlyIncluded() && !fields.contains(each.getInternalName()))
                .map(BeanPropertyDefinition::getName)
                .collect(Collectors.toSet());
    }

    private static boolean isPlainRecord(Class<?> type) {
        return type.isRecord()
                && type.getRecordComponents().length > 0
                && allJacksonAnnotations(type)
                        .allMatch(each -> UNDERSTOOD.contains(each.annotationType())
                                && !(each instanceof JsonProperty property
                                        && property.access() != JsonProperty.Access.AUTO));
    }

    /// Those of a type, its interfaces and its members.
    static Stream<Annotation> allJacksonAnnotations(Class<?> type) {
        Constructor<?>[] constructors = type.getDeclaredConstructors();
        return Stream.<Stream<? extends AnnotatedElement>>of(
                        Stream.of(type),
                        Stream.of(type.getInterfaces()),
                        Stream.of(type.getDeclaredFields()),
                        Stream.of(type.getDeclaredMethods()),
                        Stream.of(constructors),
                        Stream.of(constructors).flatMap(each -> Stream.of(each.getParameters())))
                .flatMap(elements -> elements)
                .flatMap(Records::jacksonAnnotations);
    }

    static Stream<Annotation> jacksonAnnotations(AnnotatedElement element) {
        return Stream.of(element.getAnnotations())
                .filter(each -> each.annotationType().getName().startsWith("com.fasterxml.jackson."));
    }
}
