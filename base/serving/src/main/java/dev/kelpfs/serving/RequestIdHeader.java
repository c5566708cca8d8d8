package dev.kelpfs.serving;

import dev.kelpfs.http.ExchangeObserver;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.RequestIds;
import dev.kelpfs.http.Response;

/**
 * Adds a request id header to every response.
 *
 * @param excludedPrefix a path prefix whose responses get no id, or empty to exclude nothing
 */
public record RequestIdHeader(RequestIds ids, String excludedPrefix) implements ExchangeObserver {
    @Override
    public void responding(Request request, Response response) {
        if (excludedPrefix.isEmpty() || !request.path().startsWith(excludedPrefix))
            response.header(RequestIds.HEADER, ids.next());
    }
}
