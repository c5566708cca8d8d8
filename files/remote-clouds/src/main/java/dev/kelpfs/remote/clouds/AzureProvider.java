package dev.kelpfs.remote.clouds;

import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.StorageProvider;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.net.URI;

/** Opens Azure storage accounts. */
public final class AzureProvider implements StorageProvider {
    @Override
    public boolean supports(String type) {
        return type.equals("azure");
    }

    @Override
    public RemoteStorage open(RemoteConf definition, EndpointPolicy endpoints) throws IOException {
        String account = definition.getAzureAccountName();
        if (!account.matches("[a-z0-9]{3,24}")) {
            throw new IOException(
                    "Azure account name must be 3 to 24 lowercase letters and digits, got \"" + account + "\"");
        }
        if (definition.getAzureAccountKey().isEmpty()) {
            throw new IOException("storage " + definition.getName()
                    + " requires an Azure account key; no other authentication method is supported");
        }
        String endpoint = definition.getAzureEndpoint();
        if (!endpoint.isEmpty()) endpoints.check(URI.create(endpoint));
        String url = endpoint.isEmpty() ? "https://" + account + ".blob.core.windows.net" : endpoint;
        return AzureStorage.open(url, account, definition.getAzureAccountKey(), endpoints);
    }
}
