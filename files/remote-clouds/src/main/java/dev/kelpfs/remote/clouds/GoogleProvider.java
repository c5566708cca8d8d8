package dev.kelpfs.remote.clouds;

import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.StorageProvider;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.util.Map;

/**
 * Opens Google Cloud Storage backends. Like other GCS clients, it connects to the address in the
 * {@code STORAGE_EMULATOR_HOST} environment variable if that is set.
 */
public final class GoogleProvider implements StorageProvider {
    private static final String EMULATOR = "STORAGE_EMULATOR_HOST";

    private final Map<String, String> environment;

    public GoogleProvider() {
        this(System.getenv());
    }

    GoogleProvider(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public boolean supports(String type) {
        return type.equals("gcs");
    }

    @Override
    public RemoteStorage open(RemoteConf definition, EndpointPolicy endpoints) throws IOException {
        String credentials = definition.getGcsGoogleApplicationCredentials();
        if (!credentials.isEmpty() && !credentials.strip().startsWith("{")) {
            throw new IOException("storage " + definition.getName()
                    + " references a credentials file, which may not exist on other machines;"
                    + " run remote.configure again to store the file's contents");
        }
        String emulator = environment.getOrDefault(EMULATOR, "");
        String endpoint = emulator.isEmpty() || emulator.contains("://") ? emulator : "http://" + emulator;
        return GoogleStorage.open(credentials, definition.getGcsProjectId(), endpoint, endpoints);
    }
}
