package dev.kelpfs.identity.provider;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;

/** Fetches small HTTP documents, such as OIDC discovery documents and key sets. */
@FunctionalInterface
public interface WebDocuments {
    String get(URI url) throws IOException;

    /** Returns an implementation that fetches over the network, with a timeout of a few seconds. */
    static WebDocuments online() {
        return url -> {
            WebRequests.Response response = WebRequests.send(HttpRequest.newBuilder(url));
            if (response.status() != 200) throw new IOException(url + " returned status " + response.status());
            return response.body();
        };
    }
}
