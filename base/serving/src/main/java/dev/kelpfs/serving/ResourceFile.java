package dev.kelpfs.serving;

import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * A static file that is part of the program, such as an icon or a style sheet.
 *
 * @param path URL path
 * @param type its content type
 * @param maxAgeSeconds how long browsers may cache it
 */
public record ResourceFile(String path, String type, int maxAgeSeconds) {
    /**
     * Adds its route.
     *
     * @param owner a class in the package of the resource
     * @param resource file name of the resource
     */
    public void addTo(Routes.Builder routes, Class<?> owner, String resource) {
        byte[] content = read(owner, resource);
        routes.get(path, exchange -> exchange.respond(
                Response.of(200).header("Content-Type", type).header("Cache-Control", "max-age=" + maxAgeSeconds).body(content)));
    }

    private static byte[] read(Class<?> owner, String resource) {
        try (InputStream in = owner.getResourceAsStream(resource)) {
            if (in == null) throw new IllegalStateException("resource " + resource + " of " + owner.getPackageName() + " is missing from the build");
            return in.readAllBytes();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
