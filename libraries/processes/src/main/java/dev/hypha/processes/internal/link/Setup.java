package dev.hypha.processes.internal.link;

import dev.hypha.NodeId;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.internal.VisibleDevices;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a new child needs to know.
///
/// @param loaders those between Hypha's own and the class, the outermost first
/// @param catalogue the class name of the functions' catalogue
/// @param types the class names of further types that may travel, by their names on the wire
/// @param codecs the class names of wire codecs
/// @param properties the node's system properties, including those that its program has set
/// @param logLevel the lowest one whose lines the node wants
/// @param devices those of the node
public record Setup(
        NodeId node,
        List<Loader> loaders,
        String catalogue,
        Map<String, String> types,
        List<String> codecs,
        Map<String, String> settings,
        Map<String, String> properties,
        Level logLevel,
        VisibleDevices devices) {
    /// A class loader.
    ///
    /// @param type the class of a [dev.hypha.spi.internal.CopyableLoader], or else `URLClassLoader`
    public record Loader(String type, String setting, List<String> urls) {}

    public void write(MessageWriter out) {
        out.writeVarInt(loaders.size());
        for (Loader each : loaders) {
            out.writeString(each.type);
            out.writeString(each.setting);
            out.writeTexts(each.urls);
        }
        out.writeString(node.name());
        out.writeString(catalogue);
        out.writeMap(types);
        out.writeTexts(codecs);
        out.writeMap(settings);
        out.writeMap(properties);
        out.writeString(logLevel.name());
        out.writeString(devices.listed().orElse(null));
    }

    public static Setup read(Message message) {
        WireReader in = message.body();
        List<Loader> loaders = new ArrayList<>();
        for (int left = in.readVarInt(); left > 0; left--) {
            loaders.add(new Loader(in.readText(), in.readText(), message.readTexts()));
        }
        return new Setup(
                new NodeId(in.readText()),
                loaders,
                in.readText(),
                message.readMap(),
                message.readTexts(),
                message.readMap(),
                message.readMap(),
                Level.valueOf(in.readText()),
                new VisibleDevices(Optional.ofNullable(in.readString())));
    }
}
