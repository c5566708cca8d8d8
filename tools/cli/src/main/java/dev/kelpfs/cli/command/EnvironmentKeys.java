package dev.kelpfs.cli.command;

import dev.kelpfs.identity.AccessKey;
import java.util.Map;
import java.util.Optional;

/** The access keys that environment variables can hold. Stateless. */
public final class EnvironmentKeys {
    public static final String AWS_NAMES = "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
    public static final String MINIO_NAMES = "MINIO_ROOT_USER and MINIO_ROOT_PASSWORD";

    private EnvironmentKeys() {}

    public static Optional<AccessKey> aws(Map<String, String> environment) {
        return key(environment, "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY");
    }

    /** Returns MinIO's root key. */
    public static Optional<AccessKey> minio(Map<String, String> environment) {
        return key(environment, "MINIO_ROOT_USER", "MINIO_ROOT_PASSWORD");
    }

    private static Optional<AccessKey> key(Map<String, String> environment, String idName, String secretName) {
        String id = environment.getOrDefault(idName, "");
        String secret = environment.getOrDefault(secretName, "");
        return id.isEmpty() || secret.isEmpty() ? Optional.empty() : Optional.of(new AccessKey(id, secret));
    }
}
