package dev.kelpfs.identity.provider;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;

/** Fetches small documents. */
@FunctionalInterface
public interface WebDocuments {
    String get(URI url) throws IOException;

    /** Returns an implementation that fetches over the network, with a timeout of a few seconds. */
    static WebDocuments online() {
        return url -> {
            WebRequests.Answer answer = WebRequests.send(HttpRequest.newBuilder(url));
            if (answer.status() != 200) throw new IOException(url + " returned status " + answer.status());
            return answer.body();
        };
    }
}
