package dev.kelpfs.console.page;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.function.Predicate;

/**
 * A console page or form target.
 *
 * @param path a single path segment, so that relative links work everywhere, including behind a proxy prefix
 * @param allowed selects the sessions that may use the page; others get a 404
 */
public record Page(String path, Predicate<LoginSession> allowed, Handler handler) {
    /** Handles a request on a virtual thread. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Returns the response to a request.
         *
         * @throws IOException if a server is unreachable or rejects the request; the message is shown to the user
         */
        Response handle(PageContext context) throws IOException;
    }

    /** Creates a page available to all users. */
    public static Page of(String path, Handler handler) {
        return new Page(path, session -> true, handler);
    }

    /** Creates a page that requires a permission. */
    public static Page of(String path, LoginSession.Permission permission, Handler handler) {
        return new Page(path, session -> session.may(permission), handler);
    }
}
