package dev.hypha.ledger;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/// Reads and writes the files that organisations exchange. Each is an object of JSON, whose field `format` names its
/// kind and version. Nothing in them is ignored, so that people and programs cannot see different things.
final class Documents {
    private static final int BYTES_MAX = 16 << 20;
    private static final String FORMAT = "format";
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .build();

    private Documents() {}

    /// The text that is hashed: the components in their order, without blanks.
    static String canonical(Object record) {
        return MAPPER.valueToTree(record).toString();
    }

    static String write(Object record) {
        ObjectNode fields = MAPPER.valueToTree(record);
        return MAPPER.createObjectNode()
                .put(FORMAT, formatOf(record.getClass()))
                .setAll(fields)
                .toPrettyString();
    }

    static <T> T read(Path file, Class<T> type, String code) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw refusal(file.toString(), type, code, "it has more than " + BYTES_MAX + " bytes");
            }
            return parse(TextFiles.decode(bytes), file.toString(), type, code);
        } catch (CharacterCodingException e) {
            throw refusal(file.toString(), type, code, "it is no text in UTF-8 or UTF-16");
        } catch (IOException e) {
            throw new LedgerException(code + " " + file + " cannot be read: " + FileTrouble.of(e));
        }
    }

    static <T> T parse(String text, String source, Class<T> type, String code) {
        String why;
        try {
            JsonNode tree = MAPPER.readTree(text);
            String format = tree.path(FORMAT).asText();
            if (tree instanceof ObjectNode fields && format.equals(formatOf(type))) {
                fields.remove(FORMAT);
                return MAPPER.treeToValue(fields, type);
            }
            why = tree.isMissingNode()
                    ? "it is empty"
                    : "its format is '" + format + "', and this release reads '" + formatOf(type) + "'";
        } catch (JsonProcessingException e) {
            why = reasonOf(e);
        }
        throw refusal(source, type, code, why);
    }

    private static String reasonOf(JsonProcessingException failure) {
        if (failure instanceof ValueInstantiationException && failure.getCause() instanceof RuntimeException cause) {
            return String.valueOf(cause.getMessage()).replaceFirst("^HYP-\\S+ ", "");
        } else if (failure instanceof UnrecognizedPropertyException extra) {
            return "it has the unknown field '" + extra.getPropertyName() + "'";
        } else if (failure instanceof JsonMappingException wrong
                && !wrong.getPath().isEmpty()) {
            return wrong.getPath().stream()
                    .map(JsonMappingException.Reference::getFieldName)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(".", "its field '", "' is missing or has the wrong type"));
        }
        String problem = failure.getOriginalMessage();
        String line = failure.getLocation() == null
                ? ""
                : " in line " + failure.getLocation().getLineNr();
        return problem.contains("end-of-input")
                ? "it is cut off" + line
                : "it is not valid JSON" + line + ": " + problem;
    }

    private static LedgerException refusal(String source, Class<?> type, String code, String why) {
        return new LedgerException(code + " " + source + " is not a " + kindOf(type) + " file: " + why
                + "; ask its sender for the file as 'hypha ledger' wrote it");
    }

    private static String formatOf(Class<?> type) {
        return "hypha-ledger-" + kindOf(type) + "/1";
    }

    private static String kindOf(Class<?> type) {
        return type.getSimpleName().toLowerCase(Locale.ROOT);
    }
}
