package dev.hypha.stream.kafka.internal;

import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The type of an event or of a part of it, for formats whose values have two readings: a number or a date, a message
/// or a map. A part that the event lacks is an `Object`. Not thread safe.
public final class EventPart {
    private static final DeserializationConfig JSON = new JsonMapper().getDeserializationConfig();

    private final JavaType type;
    private final Map<String, String> renamed;
    private final Map<String, Optional<EventPart>> fields = new HashMap<>();
    private @Nullable Map<String, JavaType> declared;
    private @Nullable EventPart element;

    private EventPart(JavaType type, Map<String, String> renamed) {
        this.type = type.hasRawClass(Optional.class) ? type.containedTypeOrUnknown(0) : type;
        this.renamed = renamed;
    }

    public static EventPart of(DataType<?> events, EventFormat format) {
        return new EventPart(JSON.getTypeFactory().constructType(events.type()), format.namesIn(events.raw()));
    }

    public Class<?> raw() {
        return type.getRawClass();
    }

    /// Whether it is a record or a class with a field that a schema names.
    public boolean has(String name) {
        return find(name).isPresent();
    }

    /// The field that a schema names, or the values of a map.
    public EventPart field(String name) {
        return find(name).orElseGet(this::element);
    }

    /// The elements of a list, or the values of a map.
    public EventPart element() {
        if (type.isJavaLangObject()) {
            return this;
        }
        if (element == null) {
            element =
                    new EventPart(type.isContainerType() ? type.getContentType() : TypeFactory.unknownType(), Map.of());
        }
        return element;
    }

    /// The alternative of a sealed type that a schema names, or else this part.
    public EventPart alternative(String name) {
        return raw().isInterface() ? find(name).orElse(this) : this;
    }

    private Optional<EventPart> find(String name) {
        return fields.computeIfAbsent(
                name,
                _ -> ResultPart.among(declared().keySet(), name)
                        .map(declared()::get)
                        .map(each -> new EventPart(each, Map.of())));
    }

    /// The fields by their names in the data, or the alternatives by theirs.
    private Map<String, JavaType> declared() {
        if (declared == null) {
            declared = new HashMap<>();
            if (raw().isInterface()) {
                addAlternatives(raw(), declared);
            } else if (!type.isContainerType() && !raw().getName().startsWith("java.")) {
                addFields(declared);
            }
        }
        return declared;
    }

    private static void addAlternatives(Class<?> parent, Map<String, JavaType> all) {
        for (Class<?> each : Objects.requireNonNullElse(parent.getPermittedSubclasses(), new Class<?>[0])) {
            all.put(each.getSimpleName(), JSON.constructType(each));
            addAlternatives(each, all);
        }
    }

    private void addFields(Map<String, JavaType> all) {
        for (BeanPropertyDefinition each : JSON.introspect(type).findProperties()) {
            all.put(renamed.getOrDefault(each.getInternalName(), each.getName()), each.getPrimaryType());
            Optional.ofNullable(each.getPrimaryMember())
                    .map(JSON.getAnnotationIntrospector()::findPropertyAliases)
                    .stream()
                    .flatMap(List::stream)
                    .map(PropertyName::getSimpleName)
                    .forEach(alias -> all.putIfAbsent(alias, each.getPrimaryType()));
        }
    }
}
