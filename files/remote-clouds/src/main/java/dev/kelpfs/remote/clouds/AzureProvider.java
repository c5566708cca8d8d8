package dev.kelpfs.remote.clouds;

import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.StorageProvider;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.net.URI;
import java.util.regex.Pattern;

/** Opens Azure storage accounts. */
public final class AzureProvider implements StorageProvider {
    private static final Pattern AZURE_ENDPOINT = Pattern.compile(
            "https://[a-z0-9.-]+\\.blob\\.core\\.(windows\\.net|usgovcloudapi\\.net|chinacloudapi\\.cn)/?");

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

        String endpoint = definition.getAzureEndpoint();
        if (!endpoint.isEmpty()) endpoints.check(URI.create(endpoint));
        String url = endpoint.isEmpty() ? "https://" + account + ".blob.core.windows.net" : endpoint;
        if (!definition.getAzureAccountKey().isEmpty())
            return AzureStorage.open(url, account, definition.getAzureAccountKey(), endpoints);
        // The token is valid for every account that the identity may access, so no other host must receive it.
        if (!AZURE_ENDPOINT.matcher(url).matches()) {
            throw new IOException(
                    "storage " + definition.getName()
                            + " needs an account key, because a managed identity is used only with Azure's own HTTPS endpoints");
        }
        return AzureStorage.openWithManagedIdentity(url, definition.getAzureClientId(), endpoints);
    }
}
