package dev.hypha.codec;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.fory.serializer.Serializers;
import org.apache.fory.type.Descriptor;
import org.jspecify.annotations.Nullable;

/// Writes and reads values of catalogued types with Apache Fory.
///
/// The format is Fory's own, in its compatible mode and without references: see `docs/protocol.md`, "Values". It is
/// self-delimiting, so values may follow each other. The first value of a class takes milliseconds, because code is
/// generated for it; [#warmUp] does this in advance.
public final class ForyCodec implements ValueCodec {
    /// The maximum nesting of values that are written by user codecs inside other values.
    private static final int CODEC_NESTING_MAX = 8;

    private static final int COPY_INITIAL_BYTES = 256;
    private static final byte NULL_HEADER = 0;
    private static final byte NULL_FLAG = -3;

    private final CatalogueSet catalogues;
    private final TypeTable types;
    private final StandIns standIns;
    private final CodecLimits limits;
    private final EnginePool<Encoder> encoders;
    private final EnginePool<Decoder> decoders;
    private final Shapes shapes;
    private final Gauge gauge;
    private final ContextLoader loader;
    private final PreparedTypes written = new PreparedTypes();
    private final PreparedTypes read = new PreparedTypes();
    private volatile @Nullable FixedForms fixedForms;

    /// Creates a codec with the default limits.
    ///
    /// @param catalogues the catalogues with the types that it supports
    public ForyCodec(CatalogueSet catalogues) {
        this(catalogues, CodecLimits.DEFAULTS);
    }

    /// Creates a codec.
    ///
    /// @param catalogues the catalogues with the types that it supports
    /// @param limits the limits for values
    /// @throws IllegalStateException if two types have the same id on the wire
    public ForyCodec(CatalogueSet catalogues, CodecLimits limits) {
        this(catalogues, limits, true, List.of());
    }

    private ForyCodec(
            CatalogueSet catalogues, CodecLimits limits, boolean generatesCode, List<ClassLoader> unloadable) {
        this.catalogues = catalogues;
        JdkAccess.warnIfDenied();
        this.limits = limits;
        types = new TypeTable(catalogues);
        standIns = new StandIns(types);
        shapes = new Shapes(types);
        gauge = new Gauge(types, shapes, limits);
        loader = new ContextLoader(types);
        ForyFactory factory = new ForyFactory(types, standIns, limits, generatesCode, unloadable);
        Nesting[] nestings = new Nesting[CODEC_NESTING_MAX + 1];
        for (int level = 0; level < nestings.length; level++) {
            nestings[level] = new Nesting(this, level, null);
        }
        int concurrency = Runtime.getRuntime().availableProcessors() * 2;
        encoders = new EnginePool<>(concurrency, () -> new Encoder(factory, limits, nestings));
        decoders = new EnginePool<>(concurrency, () -> new Decoder(factory, limits, nestings, read));
    }

    /// Creates a codec for a process that handles only a few values, such as a command. It generates no code, and
    /// prepares for reading on another thread while the process connects. The format is the same.
    ///
    /// @param catalogues the catalogues with the types that it supports
    /// @return a codec that is faster for the first value of a class, and slower for all further ones
    public static ForyCodec forFewValues(CatalogueSet catalogues) {
        ForyCodec codec = new ForyCodec(catalogues, CodecLimits.DEFAULTS, false, List.of());
        Thread.ofPlatform().daemon().name("hypha-codec-start").start(() -> codec.decoders.give(codec.decoders.take(0)));
        return codec;
    }

    /// Creates a codec for classes that will be unloaded. Call [#forgetClasses] when it is no longer used.
    ///
    /// @param catalogues the catalogues with the types that it supports
    /// @param classes the loader of these types, which must find Fory's classes
    /// @return the codec
    public static ForyCodec forUnloadable(CatalogueSet catalogues, ClassLoader classes) {
        return new ForyCodec(catalogues, CodecLimits.DEFAULTS, true, List.of(classes));
    }

    /// Empties two static caches of Fory, whose soft references keep classes until memory is short. Codecs that are in
    /// use fill them again.
    public static void forgetClasses() {
        Descriptor.clearDescriptorCache();
        try {
            // It has the constructors of generated classes, and no method that empties it.
            Object cache = accessible(Serializers.class, "CTR_MAP").get(null);
            if (cache != null && accessible(cache.getClass(), "cache").get(cache) instanceof Map<?, ?> constructors) {
                constructors.clear();
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            // With another version of Fory, the classes are unloaded when memory is short.
        }
    }

    private static Field accessible(Class<?> owner, String name) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /// Returns a codec for the results of code that is replaced again and again. It reads any number of versions of a
    /// type, and generates no code for those beyond [CodecLimits#versionsMax].
    ///
    /// @return a codec that begins as this one
    public ValueCodec renewing() {
        return new RenewingCodec(this, () -> new ForyCodec(catalogues, limits, false, List.of()));
    }

    private FixedForms fixed() {
        FixedForms known = fixedForms;
        if (known == null) {
            known = new FixedForms(catalogues, limits, this::prepare);
            fixedForms = known;
        }
        return known;
    }

    /// Identifies the definitions of the records that this codec can also read in a fixed form, which is faster.
    ///
    /// @return the ids, for [#agreedWith] on other nodes
    public List<Long> fixedForms() {
        return fixed().ids();
    }

    /// Returns a codec for values that only one running peer reads. They must not be stored.
    ///
    /// @param ofPeer its [#fixedForms]
    /// @return a codec that writes the fixed form where both have the same definition
    public ValueCodec agreedWith(Set<Long> ofPeer) {
        return new AgreedCodec(
                this, fixed().among(ofPeer), fixed().among(ofPeer), ofPeer.contains(FixedForms.READS_LARGE));
    }

    /// Generates the code for all types of the catalogues, so that no call has to wait for it. This takes about
    /// 30 ms for each record, and a third of a second for the first one. Run it on a separate thread at start-up;
    /// the codec can be used at the same time.
    public void warmUp() {
        generateCode(types.applicationTypes());
    }

    @Override
    public void check(Object value, int bytesMax) {
        new Survey(types, standIns, limits).check(value, bytesMax);
    }

    @Override
    public void prepare(Type declared) {
        generateCode(types.applicationTypes().stream()
                .filter(type -> TypeAnalysis.names(declared, type))
                .toList());
    }

    private void generateCode(List<Class<?>> classes) {
        Encoder encoder = encoders.take(0);
        Decoder decoder = decoders.take(0);
        ClassLoader before = loader.enter();
        try {
            for (Class<?> type : classes) {
                decoder.learn(encoder.header(type));
                written.add(type);
                read.add(type);
            }
        } catch (RuntimeException | Error e) {
            encoder.spoil();
            decoder.spoil();
            throw e;
        } finally {
            loader.leave(before);
            encoders.give(encoder);
            decoders.give(decoder);
        }
    }

    @Override
    public void write(@Nullable Object value, WireWriter out) {
        write(value, out, 0);
    }

    @Override
    public @Nullable Object read(WireReader in) {
        if (FixedForms.begins(in)) {
            return fixed().read(in);
        } else if (beginsWithNull(in)) { // which is no reason to start Fory
            var _ = in.readShort();
            return null;
        }
        return read(in, 0, null);
    }

    private static boolean beginsWithNull(WireReader in) {
        ByteBuffer bytes = in.buffer();
        return bytes.remaining() >= Short.BYTES
                && bytes.get(bytes.position()) == NULL_HEADER
                && bytes.get(bytes.position() + 1) == NULL_FLAG;
    }

    @Override
    public ValueCodec forStore(BiConsumer<Class<?>, Set<String>> fields) {
        return new StoreCodec(this, fields);
    }

    @Override
    public boolean isReadyToWrite(Type declared) {
        return written.cover(declared);
    }

    @Override
    public boolean isReadyToRead(Type declared, WireReader in) {
        return FixedForms.begins(in) || beginsWithNull(in) || read.cover(declared);
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        if (value == null || shapes.get(value.getClass()).immutable()) {
            return value;
        }
        if (value.getClass().isArray() && shapes.get(value.getClass()).kind() == Shape.Kind.PRIMITIVES) {
            return copyOf(value);
        }
        WireWriter out = new WireWriter(this, ByteBuffer.allocate(COPY_INITIAL_BYTES));
        write(value, out, 0);
        return read(new WireReader(this, out.buffer().flip()));
    }

    boolean mayContainCollections(Object value) {
        Shape shape = shapes.get(value.getClass());
        return !shape.immutable() && shape.kind() != Shape.Kind.PRIMITIVES;
    }

    /// Copies an array of primitives.
    private static Object copyOf(Object array) {
        return switch (array) {
            case byte[] bytes -> bytes.clone();
            case boolean[] booleans -> booleans.clone();
            case short[] shorts -> shorts.clone();
            case char[] chars -> chars.clone();
            case int[] ints -> ints.clone();
            case long[] longs -> longs.clone();
            case float[] floats -> floats.clone();
            default -> ((double[]) array).clone();
        };
    }

    void write(@Nullable Object value, WireWriter out, int level) {
        if (value == null) {
            out.writeByte(NULL_HEADER);
            out.writeByte(NULL_FLAG);
            return;
        }
        long bulk = gauge.measure(value);
        try {
            write(value, bulk, out, level, encoders.take(level));
        } catch (WireException e) {
            if (!WireErrors.isUnknownType(e) || !new Survey(types, standIns, limits).explains(value)) {
                throw e;
            }
            write(value, bulk, out, level, encoders.make());
        }
    }

    private void write(Object value, long bulk, WireWriter out, int level, Encoder encoder) {
        ClassLoader before = loader.enter();
        try {
            encoder.write(value, bulk, out, level);
            written.addClassOf(value);
        } finally {
            loader.leave(before);
            encoders.give(encoder);
        }
    }

    @Nullable
    Object read(WireReader in, int level, @Nullable StoredRead stored) {
        Decoder decoder = decoders.take(level);
        ClassLoader before = loader.enter();
        try {
            return decoder.read(in, level, stored);
        } finally {
            loader.leave(before);
            decoders.give(decoder);
        }
    }
}
