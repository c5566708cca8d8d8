package dev.kelpfs.http;

import io.netty.handler.codec.http.HttpMethod;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Routes requests by decoded path and method: exact paths first, then the longest prefix, then the fallback. A matching
 * route without a handler for the method is skipped. If no handler is found, the response is 405 if any route matched
 * the path, and 404 otherwise. GET routes also serve HEAD. Immutable and thread-safe.
 */
public final class Routes implements EventLoopHandler {
    private final Map<String, Route> exact;
    private final List<Prefix> prefixes;
    private final Route fallback;
    private final boolean cleanPaths;
    private final Map<String, String> names;

    private Routes(Builder builder) {
        exact = Map.copyOf(builder.exact);
        prefixes = builder.prefixes.entrySet().stream()
                .map(entry -> new Prefix(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingInt((Prefix prefix) -> prefix.start.length())
                        .reversed())
                .toList();
        fallback = builder.fallback;
        cleanPaths = builder.cleanPaths;
        names = Map.copyOf(builder.names);
    }

    private Routes(Routes routes, Guard guard) {
        exact = new HashMap<>();
        routes.exact.forEach((path, route) -> exact.put(path, route.guarded(routes.name(path), guard)));
        prefixes = routes.prefixes.stream()
                .map(prefix -> new Prefix(prefix.start, prefix.route.guarded(routes.name(prefix.start) + "*", guard)))
                .toList();
        fallback = routes.fallback.guarded("*", guard);
        cleanPaths = routes.cleanPaths;
        names = routes.names;
    }

    private String name(String path) {
        return names.getOrDefault(path, path);
    }

    /** Wraps route handlers, for example to enforce access control. */
    @FunctionalInterface
    public interface Guard {
        /**
         * Wraps a handler.
         *
         * @param route the route's path; prefix routes end with a star, and the fallback route is a single star
         */
        EventLoopHandler before(String route, EventLoopHandler handler);
    }

    /** Returns a copy of these routes in which every handler is wrapped by the guard. The wrapping is done eagerly. */
    public Routes guarded(Guard guard) {
        return new Routes(this, guard);
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Handles a request using only these routes. */
    @Override
    public void handle(Exchange exchange) throws Exception {
        find(exchange.request()).handle(exchange);
    }

    /**
     * Returns the handler for a request.
     *
     * @throws HttpException 404 or 405 if there is none
     */
    EventLoopHandler find(Request request) {
        String path = request.path();
        HttpMethod method = request.method();
        if (cleanPaths && !PathNormalizer.isClean(path) && !HttpMethod.CONNECT.equals(method)) {
            return exchange -> exchange.respond(PathNormalizer.redirect(exchange.request()));
        }
        boolean pathKnown = false;
        Route route = exact.get(path);
        if (route != null) {
            EventLoopHandler handler = route.handler(method);
            if (handler != null) return handler;
            pathKnown = true;
        }
        for (int i = 0; i < prefixes.size(); i++) {
            Prefix prefix = prefixes.get(i);
            if (!path.startsWith(prefix.start)) continue;
            EventLoopHandler handler = prefix.route.handler(method);
            if (handler != null) return handler;
            pathKnown = true;
        }
        EventLoopHandler handler = fallback.handler(method);
        if (handler != null) return handler;
        if (pathKnown) throw new HttpException(405, "method " + method + " is not allowed for this path");
        throw new HttpException(404, "404 page not found");
    }

    private record Prefix(String start, Route route) {}

    /** The handlers for one path, by method. Populated by the builder and read-only afterwards. */
    private static final class Route {
        private final Map<HttpMethod, EventLoopHandler> byMethod = new HashMap<>(4);
        private @Nullable EventLoopHandler any;

        @Nullable
        EventLoopHandler handler(HttpMethod method) {
            EventLoopHandler found = byMethod.get(method);
            if (found == null && HttpMethod.HEAD.equals(method)) found = byMethod.get(HttpMethod.GET);
            return found == null ? any : found;
        }

        Route guarded(String name, Guard guard) {
            Route guarded = new Route();
            byMethod.forEach((method, handler) -> guarded.byMethod.put(method, guard.before(name, handler)));
            if (any != null) guarded.any = guard.before(name, any);
            return guarded;
        }

        void put(HttpMethod method, EventLoopHandler handler) {
            if (byMethod.putIfAbsent(method, handler) != null) {
                throw new IllegalArgumentException("duplicate handler for the same path and method " + method);
            }
        }

        void putAny(EventLoopHandler handler) {
            if (any != null) throw new IllegalArgumentException("duplicate any-method handler for the same path");
            any = handler;
        }
    }

    /** Builds a route table. Registering a second handler for the same path and method is an error. */
    public static final class Builder {
        private final Map<String, Route> exact = new HashMap<>();
        private final Map<String, Route> prefixes = new HashMap<>();
        private final Map<String, String> names = new HashMap<>();
        private final Route fallback = new Route();
        private boolean cleanPaths;

        private Builder() {}

        /** Routes GET and HEAD for an exact decoded path. */
        public Builder get(String path, EventLoopHandler handler) {
            return on(HttpMethod.GET, path, handler);
        }

        /** Routes one method for an exact decoded path. */
        public Builder on(HttpMethod method, String path, EventLoopHandler handler) {
            route(exact, path).put(method, handler);
            return this;
        }

        /** Routes every method that has no specific handler on this path. */
        public Builder any(String path, EventLoopHandler handler) {
            route(exact, path).putAny(handler);
            return this;
        }

        /** Routes one method for all paths with this prefix. */
        public Builder onPrefix(HttpMethod method, String prefix, EventLoopHandler handler) {
            route(prefixes, prefix).put(method, handler);
            return this;
        }

        /** Routes every method for all paths with this prefix. */
        public Builder anyPrefix(String prefix, EventLoopHandler handler) {
            route(prefixes, prefix).putAny(handler);
            return this;
        }

        /** Routes one method for all otherwise unmatched paths. */
        public Builder fallback(HttpMethod method, EventLoopHandler handler) {
            fallback.put(method, handler);
            return this;
        }

        /** Routes all otherwise unmatched requests. */
        public Builder fallback(EventLoopHandler handler) {
            fallback.putAny(handler);
            return this;
        }

        /**
         * Gives a configurable path or prefix a fixed route name, which is passed to the {@link Guard} instead of the
         * path.
         */
        public Builder named(String path, String name) {
            names.put(path, name);
            return this;
        }

        /** Redirects (307) paths with {@code //}, {@code .} or {@code ..} segments to the normalized path. */
        public Builder cleanPaths() {
            cleanPaths = true;
            return this;
        }

        public Routes build() {
            return new Routes(this);
        }

        private static Route route(Map<String, Route> routes, String path) {
            if (!path.startsWith("/"))
                throw new IllegalArgumentException("path must start with /, got \"" + path + "\"");
            return routes.computeIfAbsent(path, _ -> new Route());
        }
    }
}
