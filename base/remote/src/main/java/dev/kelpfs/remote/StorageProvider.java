package dev.kelpfs.remote;

import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;

/**
 * Opens storage backends whose client library is packaged separately. Loaded by {@link java.util.ServiceLoader}, so
 * implementations need a public no-argument constructor.
 */
public interface StorageProvider {
    /** Returns whether this provider handles the given storage type, such as {@code azure}. */
    boolean supports(String type);

    /** Opens a storage of a supported type; see {@link RemoteStorages#open}. */
    RemoteStorage open(RemoteConf definition, EndpointPolicy endpoints) throws IOException;
}
