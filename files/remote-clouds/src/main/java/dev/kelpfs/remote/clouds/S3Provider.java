package dev.kelpfs.remote.clouds;

import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.StorageProvider;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.net.URI;
import java.util.Set;

/** Opens Amazon S3 and S3-compatible backends. */
public final class S3Provider implements StorageProvider {
    private static final Set<String> TYPES =
            Set.of("s3", "b2", "aliyun", "tencent", "baidu", "wasabi", "filebase", "storj", "contabo");

    @Override
    public boolean supports(String type) {
        return TYPES.contains(type);
    }

    @Override
    public RemoteStorage open(RemoteConf definition, EndpointPolicy endpoints) throws IOException {
        S3StorageSettings settings = S3StorageSettings.of(definition);
        if (!settings.endpoint().isEmpty()) endpoints.check(URI.create(settings.endpoint()));
        return S3Storage.open(settings, endpoints);
    }
}
