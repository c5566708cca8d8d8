package dev.kelpfs.serving;

import dev.kelpfs.http.CrossSiteRequests;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Routes;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The access policy for every HTTP route of every server. For routes restricted by the white list, the check runs
 * before the handler. All other routes are either public or authorized by their handlers, which know which file is
 * being accessed. A server fails to start if one of its routes is not listed here.
 *
 * <p>Source: docs/permissions.md, HTTP.
 */
enum HttpPermissions {
    /** Public routes: health checks, status pages and static assets. */
    EVERYBODY("anyone"),
    /** A status page, restricted because it lists all volumes. */
    PAGE("anyone, if no write key is set or access.ui is true"),
    LISTED("addresses on the white list"),
    /** Like {@link #LISTED}, for routes where even GET has side effects. */
    LISTED_CHANGE("addresses on the white list, except for cross-site requests"),
    FILE_TOKEN("holders of a token for the file, if keys are set; writes also require an address on the white list"),
    PATH_TOKEN("holders of a token for the path, if keys are set; directories with secrets always require one"),
    SIGNED("requests signed by a user with the permission (see below); anyone if a policy or ACL allows it"),
    LOGIN("logged-in users, subject to their permissions");

    /**
     * The policy table. Each server type (as passed to {@link Server#start}) is followed by its routes and their
     * policies. A {@code *} matches the rest of the path.
     */
    private static final String TABLE = """
            master
              / everybody
              /ui/index.html everybody
              /favicon.ico everybody
              /healthz everybody
              /readyz everybody
              /cluster/healthz everybody
              /cluster/status everybody
              /dir/assign listed_change
              /dir/lookup listed
              /dir/status listed
              /vol/status listed
              /vol/grow listed_change
              /vol/vacuum listed_change
              /collection/info listed
              /col/delete listed_change
              /submit listed_change
              * everybody
            master.follower
              / everybody
              /ui/index.html everybody
              /healthz everybody
              /readyz everybody
              /cluster/healthz everybody
              /cluster/status everybody
              /dir/lookup listed
              /dir/assign listed
              /dir/status listed
              /vol/status listed
              /vol/grow listed
              /vol/vacuum listed
              /collection/info listed
              /col/delete listed
              /submit listed
              * everybody
            volume server
              /status everybody
              /healthz everybody
              /readyz everybody
              /ui/index.html page
              /favicon.ico everybody
              /seaweedfsstatic/favicon.ico everybody
              /seaweedfsstatic/seaweed50x50.png everybody
              /seaweedfsstatic/* everybody
              * file_token
            filer
              /healthz everybody
              /readyz everybody
              /favicon.ico everybody
              /seaweedfsstatic/listing.css everybody
              /seaweedfsstatic/listing.js everybody
              /seaweedfsstatic/icon.svg everybody
              /.tus everybody
              /.tus/* path_token
              * path_token
            S3 gateway
              /status everybody
              /healthz everybody
              /readyz everybody
              * signed
            WebDAV server
              * login
            console
              /console.css everybody
              /theme.js everybody
              /console.js everybody
              /uploads.js everybody
              /charts.js everybody
              /icon.svg everybody
              /uplot.js everybody
              /uplot.css everybody
              * login
            """;

    private static final Map<String, Map<String, HttpPermissions>> BY_SERVER = read();

    private final String text;

    HttpPermissions(String text) {
        this.text = text;
    }

    private static Map<String, Map<String, HttpPermissions>> read() {
        Map<String, Map<String, HttpPermissions>> servers = new LinkedHashMap<>();
        Map<String, HttpPermissions> routes = Map.of();
        for (String line : TABLE.split("\n")) {
            if (line.startsWith(" ")) {
                String[] words = line.strip().split(" ");
                routes.put(words[0], valueOf(words[1].toUpperCase(Locale.ROOT)));
            } else {
                routes = new LinkedHashMap<>();
                servers.put(line, routes);
            }
        }
        return servers;
    }

    /** Returns the policies by server type and route. */
    static Map<String, Map<String, HttpPermissions>> table() {
        return BY_SERVER;
    }

    /**
     * Wraps a server's routes with the checks from the table.
     *
     * @throws IllegalStateException if a route is not listed
     */
    static Routes guarded(String kind, Routes routes, AccessControl access) {
        return routes.guarded((route, handler) -> {
            HttpPermissions permissions = BY_SERVER.getOrDefault(kind, Map.of()).get(route);
            if (permissions != null) return permissions.before(handler, access);
            throw new IllegalStateException(
                    "route " + route + " of the " + kind + " has no access policy in HttpPermissions");
        });
    }

    private EventLoopHandler before(EventLoopHandler handler, AccessControl access) {
        return switch (this) {
            case LISTED -> access.requireWhiteListed(handler);
            case LISTED_CHANGE -> CrossSiteRequests.guard(access.requireWhiteListed(handler));
            case EVERYBODY, PAGE, FILE_TOKEN, PATH_TOKEN, SIGNED, LOGIN -> handler;
        };
    }

    @Override
    public String toString() {
        return text;
    }
}
