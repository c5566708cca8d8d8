package dev.kelpfs.filerstore.etcd;

import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.FilerStoreProvider;
import dev.kelpfs.filerstore.StoreSettings;
import java.io.IOException;
import java.util.Set;

/** Opens etcd for the {@code etcd} section. */
public final class EtcdStoreProvider implements FilerStoreProvider {
    private static final String DEFAULT_PREFIX = "seaweedfs.";

    @Override
    public Set<String> types() {
        return Set.of("etcd");
    }

    @Override
    public FilerStore open(StoreSettings settings) throws ConfigurationException, IOException {
        EtcdConnections connections = EtcdConnections.open(settings);
        try {
            return EtcdStore.open(connections, new EtcdKeys(settings.text("key_prefix", DEFAULT_PREFIX)));
        } catch (IOException | RuntimeException e) {
            connections.close();
            throw e;
        }
    }
}
