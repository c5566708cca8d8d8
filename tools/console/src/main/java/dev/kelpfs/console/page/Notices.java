package dev.kelpfs.console.page;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Flash messages: the outcome of an action, shown on the session's next page. Thread-safe. */
public final class Notices {
    private static final int MAX_NOTICES = 1000;

    private final Map<String, String> bySession = new ConcurrentHashMap<>();

    void put(String session, String message) {
        if (bySession.size() >= MAX_NOTICES) bySession.clear();
        bySession.put(session, message);
    }

    String take(String session) {
        return Optional.ofNullable(bySession.remove(session)).orElse("");
    }
}
