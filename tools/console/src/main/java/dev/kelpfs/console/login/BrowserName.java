package dev.kelpfs.console.login;

import java.util.LinkedHashMap;
import java.util.Map;

/** Derives a human-readable browser name from a user agent. Has no side effects. */
public final class BrowserName {
    /** Order matters, because user agents also name other browsers: Edge includes Chrome and Safari. */
    private static final Map<String, String> BROWSERS = new LinkedHashMap<>();

    private static final Map<String, String> SYSTEMS = new LinkedHashMap<>();
    private static final int MAX_LENGTH = 40;

    static {
        BROWSERS.put("Edg", "Edge");
        BROWSERS.put("OPR/", "Opera");
        BROWSERS.put("Firefox/", "Firefox");
        BROWSERS.put("FxiOS/", "Firefox");
        BROWSERS.put("Chrome/", "Chrome");
        BROWSERS.put("CriOS/", "Chrome");
        BROWSERS.put("Safari/", "Safari");
        SYSTEMS.put("Android", "Android");
        SYSTEMS.put("iPhone", "iPhone");
        SYSTEMS.put("iPad", "iPad");
        SYSTEMS.put("Windows", "Windows");
        SYSTEMS.put("Mac OS X", "macOS");
        SYSTEMS.put("CrOS", "ChromeOS");
        SYSTEMS.put("Linux", "Linux");
    }

    private BrowserName() {}

    /**
     * Returns the display name of a browser.
     *
     * @param agent the {@code User-Agent} header
     * @return a name such as {@code Firefox on Linux}, or the truncated header for unknown browsers
     */
    public static String of(String agent) {
        String system = find(SYSTEMS, agent);
        String browser = find(BROWSERS, agent);
        if (browser.isEmpty()) return agent.substring(0, Math.min(MAX_LENGTH, agent.length()));
        return browser + (system.isEmpty() ? "" : " on " + system);
    }

    private static String find(Map<String, String> names, String agent) {
        return names.entrySet().stream()
                .filter(each -> agent.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }
}
