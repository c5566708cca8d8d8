package dev.kelpfs.volume.status;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Routes;
import dev.kelpfs.serving.ResourceFile;
import io.netty.handler.codec.http.HttpMethod;

/**
 * Serves the bundled icons. These responses omit the common headers.
 *
 * <p>Source: docs/protocol/volume-server.md, HTTP routes, Common headers.
 */
public final class StaticFiles {
    private static final String ICON = "/favicon.ico";
    private static final String FOLDER = "/seaweedfsstatic/";
    private static final int MAX_AGE_SECONDS = 86_400;

    private StaticFiles() {}

    /** Returns whether a path refers to one of these files. */
    public static boolean serves(String path) {
        return path.equals(ICON) || path.startsWith(FOLDER);
    }

    public static void addTo(Routes.Builder routes) {
        new ResourceFile(ICON, "image/x-icon", MAX_AGE_SECONDS).addTo(routes, StaticFiles.class, "favicon.ico");
        new ResourceFile(FOLDER + "favicon.ico", "image/x-icon", MAX_AGE_SECONDS)
                .addTo(routes, StaticFiles.class, "favicon.ico");
        new ResourceFile(FOLDER + "seaweed50x50.png", "image/png", MAX_AGE_SECONDS)
                .addTo(routes, StaticFiles.class, "seaweed50x50.png");
        routes.onPrefix(HttpMethod.GET, FOLDER, exchange -> {
            throw new HttpException(404, "404 page not found");
        });
    }
}
