package dev.hypha.codec;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The types of one codec that travel in a [PlainForm]: some of the JDK, and the trees of Jackson and the messages of
/// Protobuf that its catalogues list. An application's own codec for such a type wins.
final class PlainForms {
    private final Set<Class<?>> withCodec;
    private final Map<Class<?>, PlainForm> forms = new LinkedHashMap<>();

    /// For types whose subclasses have no ids: the class as which these are written.
    private final Map<Class<?>, Class<?>> writtenAs = new LinkedHashMap<>();

    PlainForms(CatalogueSet catalogues) {
        withCodec = catalogues.codecs().keySet();
        add(ByteBuffer.class, new ByteBufferForm(), ByteBufferForm.TYPES);
        add(InetAddress.class, new AddressForm(), List.of(InetAddress.class, Inet4Address.class, Inet6Address.class));
        add(AbstractMap.SimpleEntry.class, EntryForm.MUTABLE, List.of(AbstractMap.SimpleEntry.class));
        // Not for the interface itself: Fory would use it for the application's records that implement that.
        add(Map.Entry.class, EntryForm.IMMUTABLE, List.of(AbstractMap.SimpleImmutableEntry.class));
        if (ModuleLayer.boot().findModule("java.sql").isPresent()) {
            for (SqlTimeForm each : SqlTimeForm.values()) {
                add(each.type, each, List.of(each.type));
            }
        }
        for (Class<?> type : catalogues.wireTypes().values()) {
            if (ProtobufForm.isMessage(type)) {
                add(type, new ProtobufForm(type), List.of(type));
            } else if (JsonTreeForm.isRoot(type)) {
                JsonTreeForm form = new JsonTreeForm(type);
                add(type, form, form.types());
            }
        }
    }

    /// @param types those with ids; other subtypes of the root are written as the first
    private void add(Class<?> root, PlainForm form, List<Class<?>> types) {
        if (withCodec.contains(root)) {
            return;
        }
        types.stream().filter(each -> !withCodec.contains(each)).forEach(each -> forms.put(each, form));
        if (forms.containsKey(types.getFirst())) {
            writtenAs.put(root, types.getFirst());
        }
    }

    Map<Class<?>, PlainForm> all() {
        return forms;
    }

    /// The types that need ids.
    Stream<Class<?>> types() {
        return Stream.concat(forms.keySet().stream(), writtenAs.keySet().stream())
                .distinct();
    }

    /// The class as which one is written that has no id.
    @Nullable
    Class<?> standIn(Class<?> type) {
        for (Map.Entry<Class<?>, Class<?>> each : writtenAs.entrySet()) {
            if (each.getKey().isAssignableFrom(type)) {
                return each.getValue();
            }
        }
        return null;
    }
}
