package dev.kelpfs.console.page;

import dev.kelpfs.core.Caches;
import java.util.Map;
import java.util.Optional;

/** Flash messages: the outcome of an action, shown on the session's next page. Thread-safe. */
public final class Notices {
    private static final int MAX_NOTICES = 1000;

    private final Map<String, String> bySession =
            Caches.<String, String>bounded(MAX_NOTICES).asMap();

    void put(String session, String message) {

        bySession.put(session, message);
    }

    String take(String session) {
        return Optional.ofNullable(bySession.remove(session)).orElse("");
    }
}
