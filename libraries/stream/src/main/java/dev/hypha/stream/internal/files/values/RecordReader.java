package dev.hypha.stream.internal.files.values;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Assigns the fields of a JSON object to those of a record; Jackson reads each value. A field with the exact name
/// counts, or else one whose name is [alike][FieldNames]. Of several, the last counts. Thread safe.
final class RecordReader extends DelegatingDeserializer {
    /// Bounds the memory for lines whose field names are data.
    private static final int NAMES_MAX = 1000;

    /// What a name in the data means.
    ///
    /// @param index the field of the record, or -1
    private record Match(int index, boolean isExact) {
        static final Match NONE = new Match(-1, false);
    }

    /// A value whose name is only alike. It is read at the end, because a later one may have the exact name.
    private record Candidate(String name, TokenBuffer value) {}

    private final Map<String, String> names;
    private final Map<String, Match> matches = new ConcurrentHashMap<>();
    private final List<String> components;
    private volatile @Nullable List<SettableBeanProperty> fields;

    /// @param names other names in the data, by the field of the record
    RecordReader(JsonDeserializer<?> jackson, Map<String, String> names) {
        super(jackson);
        this.names = names;
        this.components = Stream.of(handledType().getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> jackson) {
        return new RecordReader(jackson, names);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
        // The reader of a sealed type has already begun the object.
        boolean isBegun = in.hasToken(JsonToken.FIELD_NAME) || in.hasToken(JsonToken.END_OBJECT);
        if (!(_delegatee instanceof BeanDeserializer jackson) || !(isBegun || in.hasToken(JsonToken.START_OBJECT))) {
            return super.deserialize(in, context);
        }
        List<SettableBeanProperty> all = fields(jackson);
        @Nullable Object[] values = new Object[all.size()];
        for (JsonToken token = isBegun ? in.currentToken() : in.nextToken();
                token == JsonToken.FIELD_NAME;
                token = in.nextToken()) {
            String name = in.currentName();
            Match match = match(name, all, context);
            in.nextToken();
            if (match.isExact) {
                values[match.index] = read(all.get(match.index), name, in, context);
            } else if (match.index >= 0 && (values[match.index] == null || values[match.index] instanceof Candidate)) {
                values[match.index] = new Candidate(name, context.bufferAsCopyOfValue(in));
            } else {
                in.skipChildren();
            }
        }
        for (int index = 0; index < values.length; index++) {
            if (values[index] instanceof Candidate(String name, TokenBuffer value)) {
                try (JsonParser buffered = value.asParserOnFirstToken()) {
                    values[index] = read(all.get(index), name, buffered, context);
                }
            } else if (values[index] == null) {
                values[index] = absent(all.get(index), in, context);
            }
        }
        return jackson.getValueInstantiator().createFromObjectWith(context, values);
    }

    /// The fields in the order of the constructor. Jackson has their readers only when the first value is read.
    private List<SettableBeanProperty> fields(BeanDeserializer jackson) {
        List<SettableBeanProperty> known = fields;
        if (known == null) {
            List<SettableBeanProperty> found = new ArrayList<>();
            jackson.creatorProperties().forEachRemaining(found::add);
            known = found.stream()
                    .distinct()
                    .sorted(Comparator.comparingInt(SettableBeanProperty::getCreatorIndex))
                    .toList();
            fields = known;
        }
        return known;
    }

    private String nameOf(SettableBeanProperty field) {
        return names.getOrDefault(components.get(field.getCreatorIndex()), field.getName());
    }

    private Match match(String name, List<SettableBeanProperty> all, DeserializationContext context) {
        Match match = matches.get(name);
        if (match == null) {
            match = search(name, all, context);
            if (matches.size() < NAMES_MAX) {
                matches.put(name, match);
            }
        }
        return match;
    }

    private Match search(String name, List<SettableBeanProperty> all, DeserializationContext context) {
        Match found = Match.NONE;
        for (SettableBeanProperty field : all) {
            String own = nameOf(field);
            if (own.equals(name) || field.findAliases(context.getConfig()).contains(PropertyName.construct(name))) {
                return new Match(field.getCreatorIndex(), true);
            }
            if (FieldNames.mayFill(name, own, field.getType().isReferenceType())) {
                found = new Match(field.getCreatorIndex(), false);
            }
        }
        return found;
    }

    private Object read(SettableBeanProperty field, String name, JsonParser in, DeserializationContext context)
            throws IOException {
        try {
            Object value = field.deserialize(in, context);
            if (value == null) {
                throw MismatchedInputException.from(in, field.getType(), "it is null");
            }
            return value;
        } catch (JsonMappingException | RuntimeException e) {
            throw JsonMappingException.wrapWithPath(e, handledType(), name);
        }
    }

    private Object absent(SettableBeanProperty field, JsonParser in, DeserializationContext context)
            throws JsonMappingException {
        if (!field.getType().isReferenceType() || field.isRequired()) {
            throw JsonMappingException.wrapWithPath(
                    MismatchedInputException.from(in, field.getType(), "it is missing"), handledType(), nameOf(field));
        }
        return field.getValueDeserializer().getAbsentValue(context);
    }
}
