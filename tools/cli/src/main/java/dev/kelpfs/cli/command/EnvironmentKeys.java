package dev.kelpfs.cli.command;

import dev.kelpfs.core.IoErrorText;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.identity.AccessKey;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The access keys that environment variables can hold. Stateless. */
public final class EnvironmentKeys {
    public static final String AWS_NAMES = "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
    public static final String MINIO_NAMES = "MINIO_ROOT_USER and MINIO_ROOT_PASSWORD";

    private static final String MINIO_USER = "MINIO_ROOT_USER";
    private static final String FILE = "_FILE";

    private EnvironmentKeys() {}

    public static Optional<AccessKey> aws(Map<String, String> environment) {
        String id = environment.getOrDefault("AWS_ACCESS_KEY_ID", "");
        String secret = environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "");
        return id.isEmpty() || secret.isEmpty() ? Optional.empty() : Optional.of(new AccessKey(id, secret));
    }

    /**
     * Returns MinIO's root key. Each half may also be in a file that a variable with the suffix {@code _FILE} names.
     *
     * @throws IllegalArgumentException if only one half is set, or a file cannot be read
     */
    public static Optional<AccessKey> minio(Map<String, String> environment, TextFileReader files) {
        String id = value(environment, files, MINIO_USER);
        String secret = value(environment, files, "MINIO_ROOT_PASSWORD");
        if (id.isEmpty() != secret.isEmpty())
            throw new IllegalArgumentException("only one of " + MINIO_NAMES + " is set; set both or neither");
        return id.isEmpty() ? Optional.empty() : Optional.of(new AccessKey(id, secret));
    }

    private static String value(Map<String, String> environment, TextFileReader files, String name) {
        String text = environment.getOrDefault(name, "");
        String file = environment.getOrDefault(name + FILE, "");
        if (!text.isEmpty() || file.isEmpty()) return text;
        try {
            return files.read(LocalPath.of(file))
                    .map(String::strip)
                    .filter(content -> !content.isEmpty())
                    .orElseThrow(
                            () -> new IllegalArgumentException(name + FILE + ": " + file + " is missing or empty"));
        } catch (IOException e) {
            throw new IllegalArgumentException(name + FILE + ": " + IoErrorText.of(e), e);
        }
    }

    /** Returns the lines that tell the user which variables hold a key, and which of MinIO's have no effect. */
    public static String notice(Map<String, String> environment) {
        String notice = aws(environment).isPresent() ? AWS_NAMES + " are an administrator's key.\n" : "";
        if ((environment.getOrDefault(MINIO_USER, "") + environment.getOrDefault(MINIO_USER + FILE, "")).isEmpty())
            return notice;
        String others = environment.keySet().stream()
                .filter(name -> name.startsWith("MINIO_") && !name.startsWith("MINIO_ROOT_"))
                // Kubernetes sets these for a service named minio.
                .filter(name -> !name.matches(".*_(PORT|SERVICE_HOST)(_.*)?"))
                .sorted()
                .collect(Collectors.joining(", "));
        return notice + MINIO_NAMES + " are an administrator's key.\n"
                + (others.isEmpty() ? "" : "Kelp does not read " + others + "; see docs/moving-from-minio.md.\n");
    }
}
