package dev.hypha.coordination.etcd;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;

/// Opens the store of the algorithm `etcd`.
public final class EtcdProvider implements SharedStore.Provider {
    /// For [java.util.ServiceLoader].
    public EtcdProvider() {}

    @Override
    public String algorithm() {
        return "etcd";
    }

    @Override
    public SharedStore open(StoreAccess access) {
        return new EtcdStore(access);
    }
}
