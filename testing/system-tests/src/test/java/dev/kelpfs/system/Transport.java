package dev.kelpfs.system;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;

/** Sends the requests of one client. The faulty variants prove that the workload and the checker notice a faulty store. */
@FunctionalInterface
interface Transport {
    FullResponse send(HttpRequest.Builder request) throws IOException, InterruptedException;

    /** Returns the previous response to each read, like a replica that lags behind. */
    static Transport withStaleReads(Transport real) {
        Map<URI, FullResponse> previous = new HashMap<>();
        return request -> {
            FullResponse current = real.send(request);
            HttpRequest sent = request.build();
            return sent.method().equals("GET")
                    ? Objects.requireNonNullElse(previous.put(sent.uri(), current), current)
                    : current;
        };
    }

    /** Acknowledges each unconditional write immediately, and performs it after the client's next request. */
    static Transport withEarlyAcknowledgements(Transport real) {
        Queue<HttpRequest.Builder> pending = new ArrayDeque<>();
        return request -> {
            HttpRequest sent = request.build();
            if (sent.method().equals("PUT") && sent.headers().map().isEmpty()) {
                pending.add(request);
                return new FullResponse(200, sent.headers(), new byte[0]);
            }
            FullResponse response = real.send(request);
            while (!pending.isEmpty()) real.send(pending.remove());
            return response;
        };
    }
}
