package dev.kelpfs.s3.kms;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the {@code kms} section of an identities file. SeaweedFS stores its KMS settings there, whereas Kelp normally
 * uses {@code security.toml}.
 */
public final class KmsSection {
    private static final String NAME = "kms";

    private KmsSection() {}

    /**
     * Returns the KMS settings in an identities file, or empty if it has none.
     *
     * @param identities the file's content
     * @throws ConfigurationException see {@link KmsSettings#of}
     */
    public static Optional<KmsSettings> read(String identities, TextFileReader files) throws ConfigurationException {
        Struct.Builder document = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(identities, document);
        } catch (InvalidProtocolBufferException e) {
            throw new ConfigurationException("invalid JSON: " + e.getMessage(), e);
        }
        Struct section =
                document.getFieldsOrDefault(NAME, Value.getDefaultInstance()).getStructValue();
        if (section.getFieldsOrDefault("buckets", Value.getDefaultInstance())
                        .getStructValue()
                        .getFieldsCount()
                > 0) {
            throw new ConfigurationException(
                    "kms.buckets is not supported; all buckets use the keys of kms.default_provider");
        }
        Map<String, String> settings = new HashMap<>();
        Set<String> providers = section.getFieldsOrDefault("providers", Value.getDefaultInstance())
                .getStructValue()
                .getFieldsMap()
                .keySet();
        if (providers.size() == 1)
            settings.put(
                    Configuration.variable("kms.default_provider"),
                    providers.iterator().next());
        put(settings, NAME, section);
        if (providers.size() > 1 && !settings.containsKey(Configuration.variable("kms.default_provider"))) {
            throw new ConfigurationException("kms.default_provider must name one of " + String.join(", ", providers));
        }
        return KmsSettings.of(Configuration.of(settings), files);
    }

    private static void put(Map<String, String> settings, String name, Struct members) {
        members.getFieldsMap().forEach((member, value) -> {
            String key = name + "." + member;
            switch (value.getKindCase()) {
                case STRUCT_VALUE -> put(settings, key, value.getStructValue());
                case STRING_VALUE -> settings.put(Configuration.variable(key), value.getStringValue());
                case NUMBER_VALUE ->
                    settings.put(Configuration.variable(key), Long.toString((long) value.getNumberValue()));
                case BOOL_VALUE -> settings.put(Configuration.variable(key), Boolean.toString(value.getBoolValue()));
                default -> {}
            }
        });
    }
}
