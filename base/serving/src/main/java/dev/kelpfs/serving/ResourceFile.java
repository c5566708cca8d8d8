package dev.kelpfs.serving;

import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * A static file bundled with the application, such as an icon or style sheet.
 *
 * @param path the URL path
 * @param type the content type
 * @param maxAgeSeconds how long browsers may cache it
 */
public record ResourceFile(String path, String type, int maxAgeSeconds) {
    /**
     * Adds a route that serves the file.
     *
     * @param owner a class in the resource's package
     * @param resource the resource's file name
     */
    public void addTo(Routes.Builder routes, Class<?> owner, String resource) {
        byte[] content = read(owner, resource);
        routes.get(
                path,
                exchange -> exchange.respond(Response.of(200)
                        .header("Content-Type", type)
                        .header("Cache-Control", "max-age=" + maxAgeSeconds)
                        .body(content)));
    }

    private static byte[] read(Class<?> owner, String resource) {
        try (InputStream in = owner.getResourceAsStream(resource)) {
            if (in == null)
                throw new IllegalStateException(
                        "resource " + resource + " of " + owner.getPackageName() + " is missing from the build");
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
