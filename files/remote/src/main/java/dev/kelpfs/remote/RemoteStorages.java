package dev.kelpfs.remote;

import dev.kelpfs.core.DriverLibraries;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;

/** Opens storages by their definitions. */
public final class RemoteStorages {
    /** Their client libraries are loaded with the first storage of the type. */
    private static final Set<String> TYPES = Set.of(
            "s3", "b2", "aliyun", "tencent", "baidu", "wasabi", "filebase", "storj", "contabo", "azure", "gcs");

    private RemoteStorages() {}

    /**
     * Opens a storage. Nothing is sent before the first request.
     *
     * @param endpoints says which addresses may be reached
     * @throws IOException if the definition is incomplete, of a type that is not built, or its address must not be reached
     */
    public static RemoteStorage open(RemoteConf definition, EndpointPolicy endpoints) throws IOException {
        String type = definition.getType().isEmpty() ? "s3" : definition.getType().toLowerCase(Locale.ROOT);
        if (!TYPES.contains(type)) {
            throw new IOException("remote storage " + definition.getName() + " has unsupported type " + definition.getType() + "; this release supports s3, S3-compatible providers, azure and gcs");
        }
        return DriverLibraries.find(StorageProvider.class, provider -> provider.opens(type), "remote storage of type " + type)
                .open(definition, endpoints);
    }

    /** Whether a failure of a storage concerns all objects: it does not answer, is overloaded, or refuses the credentials. */
    public static boolean isOutage(IOException failure) {
        return failure instanceof StorageUnavailableException;
    }
}
