package dev.kelpfs.remote;

import dev.kelpfs.core.DriverLibraries;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;

/** Opens remote storage backends from their definitions. */
public final class RemoteStorages {
    /** The supported types. Each client library is loaded when its type is first used. */
    private static final Set<String> TYPES =
            Set.of("s3", "b2", "aliyun", "tencent", "baidu", "wasabi", "filebase", "storj", "contabo", "azure", "gcs");

    private RemoteStorages() {}

    /**
     * Opens a storage. Nothing is sent until the first request.
     *
     * @param endpoints determines which addresses may be accessed
     * @throws IOException if the definition is incomplete, its type is unsupported, or its address is not allowed
     */
    public static RemoteStorage open(RemoteConf definition, EndpointPolicy endpoints) throws IOException {
        String type =
                definition.getType().isEmpty() ? "s3" : definition.getType().toLowerCase(Locale.ROOT);
        if (!TYPES.contains(type)) {
            throw new IOException("remote storage " + definition.getName() + " has unsupported type "
                    + definition.getType() + "; this release supports s3, S3-compatible providers, azure and gcs");
        }
        return DriverLibraries.find(
                        StorageProvider.class, provider -> provider.supports(type), "remote storage of type " + type)
                .open(definition, endpoints);
    }

    /**
     * Returns whether a failure affects all objects, because the storage is unresponsive, is overloaded, or rejects the
     * credentials.
     */
    public static boolean isOutage(IOException failure) {
        return failure instanceof StorageUnavailableException;
    }
}
