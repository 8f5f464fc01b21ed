package dev.hypha.codec;

import dev.hypha.spi.WireCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.fory.Fory;
import org.apache.fory.codegen.CodeGenerator;
import org.apache.fory.config.Config;
import org.apache.fory.logging.LogLevel;
import org.apache.fory.logging.LoggerFactory;
import org.apache.fory.resolver.ClassResolver;
import org.apache.fory.resolver.SharedRegistry;
import org.apache.fory.serializer.Serializer;
import org.jspecify.annotations.Nullable;

/// Creates Fory instances with the same configuration. They share generated code and what they learn about other
/// nodes' types.
final class ForyFactory {
    static {
        LoggerFactory.setLogLevel(LogLevel.ERROR_LEVEL);
    }

    /// Fory counts a view of [java.util.Collections] around `Arrays.asList` three times.
    /// The writer counts exactly. The reader's limit only protects the stack, and never refuses a value that a
    /// writer with the same limit has accepted.
    private static final int LEVELS_PER_OBJECT = 3;

    /// A value in its [PlainForm], the list of its parts, and one of these.
    private static final int LEVELS_OF_LEAF = 3;

    private final TypeTable types;
    private final CodecLimits limits;
    private final StandIns standIns;
    private final boolean generatesCode;
    private final Map<ClassLoader, CodeGenerator> generators;
    private final SharedRegistry writers = new SharedRegistry();
    private final SharedRegistry readers = new SharedRegistry();

    /// @param unloadable the class loaders that must not outlive the codec. Fory's own generator for a loader stays
    ///     behind a static soft reference
    ForyFactory(
            TypeTable types,
            StandIns standIns,
            CodecLimits limits,
            boolean generatesCode,
            List<ClassLoader> unloadable) {
        this.generators = unloadable.stream().collect(Collectors.toMap(each -> each, CodeGenerator::new));
        this.generatesCode = generatesCode && JdkAccess.allowsGeneratedCode() && !ContextLoader.isShadowed(types);
        this.types = types;
        this.standIns = standIns;
        this.limits = limits;
    }

    /// Creates an instance for writing. It writes strings in their in-memory encoding, because the shorter
    /// encoding cannot represent an unpaired surrogate (half an emoji).
    Fory writer(Engine engine) {
        Fory fory = create(engine, writers, false);
        OwnSerializers.registerForWriting(fory, standIns);
        fory.getTypeResolver().finishRegistration();
        return fory;
    }

    /// Creates an instance for reading.
    Fory reader(Decoder engine) {
        types.applicationTypes().forEach(type -> VarargsConstructor.register(readers, type));
        Fory fory = create(engine, readers, true); // otherwise it creates strings with an invalid encoding
        OwnSerializers.registerForReading(fory);
        HashedSerializers.register((ClassResolver) fory.getTypeResolver(), engine);
        fory.getTypeResolver().finishRegistration();
        return fory;
    }

    private Fory create(Engine engine, SharedRegistry shared, boolean shortTexts) {
        Fory fory = Fory.builder()
                .withXlang(false)
                .withCodegen(generatesCode)
                .withSharedRegistry(shared)
                .withClassLoader(ForyFactory.class.getClassLoader())
                .requireClassRegistration(true)
                .withTypeChecker((_, _) -> false)
                .withCompatible(true)
                .withDeserializeUnknownClass(false)
                .withRefTracking(false)
                .serializeEnumByName(true)
                .withStringCompressed(shortTexts)
                .registerGuavaTypes(false)
                .withMaxDepth(limits.depthMax() * LEVELS_PER_OBJECT + LEVELS_OF_LEAF)
                .withMaxGraphMemoryBytes(limits.graphBytesMax())
                .withMaxUnbackedContainerItems(limits.emptyItemsMax())
                .withMaxSchemaVersionsPerType(limits.versionsMax())
                .withMaxAverageSchemaVersionsPerType(limits.versionsMax())
                .build();
        ClassResolver resolver = (ClassResolver) fory.getTypeResolver();
        generators.forEach(resolver::setCodeGenerator);
        refuseOthers(resolver, fory.getConfig());
        types.ids().forEach((type, id) -> {
            if (!resolver.isRegistered(type)) {
                fory.register(type, id);
            }
        });
        OwnSerializers.register(fory);
        types.forms()
                .all()
                .forEach((type, form) ->
                        fory.registerSerializer(type, new PlainFormSerializer<>(fory.getConfig(), type, form, limits)));
        if (types.contains(Properties.class)) { // else they are written as a plain map, which all nodes can read
            fory.registerSerializer(Properties.class, new PropertiesSerializer(resolver));
        }
        types.codecs().forEach((type, codec) -> register(fory, codec, engine));
        resolver.registerSerializerFactory((_, type) -> gate(type));
        return fory;
    }

    /// Called before a serializer is created for a class that has none yet. All new classes pass through this
    /// method.
    private @Nullable Serializer<?> gate(Class<?> type) {
        if (!types.contains(type) && !JdkTypes.INTERFACES.contains(type)) {
            throw Remedies.refuse(type);
        }
        return null;
    }

    /// Removes Fory's own serializers for types that are not in the closed set.
    private static void refuseOthers(ClassResolver resolver, Config config) {
        List<Class<?>> registered = new ArrayList<>(resolver.getRegisteredClasses());
        for (Class<?> type : registered) {
            Class<?> element = type;
            while (element.isArray()) {
                element = element.componentType();
            }
            if (!element.isPrimitive() && !JdkTypes.contains(element) && element != StackTraceElement.class) {
                refuse(resolver, config, type);
            }
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static void refuse(ClassResolver resolver, Config config, Class<?> type) {
        resolver.setSerializer((Class) type, new RefusingSerializer<>(config, type));
    }

    private <T> void register(Fory fory, WireCodec<T> codec, Engine engine) {
        fory.registerSerializer(codec.type(), new CodecSerializer<>(fory.getConfig(), codec, engine));
    }
}
