package dev.hypha.coordination.etcd.internal;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.EngineLibrary;
import java.util.List;
import java.util.stream.Stream;

/// What the algorithm `etcd` needs of a node.
public final class EtcdLibrary implements EngineLibrary {
    /// For [java.util.ServiceLoader].
    public EtcdLibrary() {}

    @Override
    public String algorithm() {
        return "etcd";
    }

    @Override
    public boolean needsFolder() {
        return false;
    }

    @Override
    public boolean needsMembers() {
        return false;
    }

    @Override
    public List<DeclaredKey> keys() {
        return Stream.concat(
                        Stream.of(new DeclaredKey(
                                "coordination.etcd.endpoints",
                                Kind.LIST,
                                "",
                                "The addresses of etcd's members, such as https://etcd-1:2379.")),
                        storeKeys().stream())
                .toList();
    }
}
