package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.hypha.durable.DurableException;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.JacksonCaches;
import java.io.IOException;
import java.io.Writer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Writes the arguments and results of functions as JSON for people. Nothing reads it again.
///
/// It has the fields that the codec stores, whatever Jackson's annotations say, and `@type` for a sealed type.
public final class ShownJson {
    private static final int LENGTH_MAX = 2 << 20;

    private static final ObjectMapper MAPPER = JacksonCaches.cleared(JsonMapper.builder()
            .addModules(
                    new Jdk8Module(), new JavaTimeModule(), new SimpleModule().setSerializerModifier(new OnlyFields()))
            .annotationIntrospector(new Alternatives())
            .visibility(PropertyAccessor.FIELD, Visibility.ANY)
            .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
            .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
            .disable(
                    SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                    SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS,
                    SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .build());

    private ShownJson() {}

    public static String ofArguments(FunctionDescriptor<?, ?> function, Object arguments) {
        return write(function, 0, arguments);
    }

    public static String ofResult(FunctionDescriptor<?, ?> function, @Nullable Object result) {
        return write(function, 1, result);
    }

    /// @param typeArgument which one of the descriptor is the type of the value
    private static String write(FunctionDescriptor<?, ?> function, int typeArgument, @Nullable Object value) {
        JavaType[] types = MAPPER.getTypeFactory()
                .findTypeParameters(MAPPER.constructType(function.getClass()), FunctionDescriptor.class);
        BoundedText text = new BoundedText();
        try {
            MAPPER.writerFor(types[typeArgument]).writeValue(text, value);
            return text.written.toString();
        } catch (IOException | IllegalArgumentException e) {
            throw refusal(function, text.isFull ? "it has over " + LENGTH_MAX + " characters" : EncodedCall.reason(e));
        }
    }

    private static DurableException refusal(FunctionDescriptor<?, ?> function, String why) {
        return Errors.badValue("a value of " + function.name() + " cannot be shown as JSON: " + why
                + "; read it in a program, with Durable.find");
    }

    /// A value of a few bytes may refer to one large string many times.
    private static final class BoundedText extends Writer {
        private final StringBuilder written = new StringBuilder();
        private boolean isFull;

        @Override
        public void write(char[] characters, int offset, int length) throws IOException {
            isFull |= written.length() + length > LENGTH_MAX;
            if (isFull) {
                throw new IOException("too long");
            }
            written.append(characters, offset, length);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    /// Leaves out what a getter only computes.
    private static final class OnlyFields extends BeanSerializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
            Set<String> stored = new HashSet<>();
            for (AnnotatedField each : bean.getClassInfo().fields()) {
                if (!each.isTransient()) {
                    stored.add(each.getName());
                }
            }
            properties.removeIf(each -> !stored.contains(each.getName()));
            return properties;
        }
    }

    private static final class Alternatives extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        /// Enums with bodies and some classes of the JDK are sealed too.
        @Override
        public @Nullable TypeResolverBuilder<?> findTypeResolver(
                MapperConfig<?> config, AnnotatedClass declared, JavaType base) {
            Class<?> type = declared.getRawType();
            return type.isSealed() && !type.isEnum() && !type.getName().startsWith("java.")
                    ? new StdTypeResolverBuilder()
                            .init(JsonTypeInfo.Id.SIMPLE_NAME, null)
                            .inclusion(JsonTypeInfo.As.PROPERTY)
                    : null;
        }
    }
}
