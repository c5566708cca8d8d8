package dev.kelpfs.console.page;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.http.Response;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** The layout shared by all pages: menu, notices, the equivalent shell command, and version. Has no side effects. */
public final class PageLayout {
    /** Content Security Policy: no third-party resources, and no inline scripts or styles. */
    private static final String POLICY = String.join(
            "; ",
            "default-src 'none'",
            "script-src 'self'",
            "style-src 'self'",
            "img-src 'self' data:",
            "connect-src 'self'",
            "form-action 'self'",
            "frame-ancestors 'none'",
            "base-uri 'none'");

    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);

    private PageLayout() {}

    /** A menu item. */
    record Item(String path, String title, boolean isCurrent) {}

    /** Renders a page without the menu, for login and error pages. */
    public static Response small(int status, String title, Html main) {
        return response(status, head(title).plus(Html.of("""
                <body class="small">
                <main id="main">
                <p class="brand">Kelp</p>
                <h1>{}</h1>
                {}
                </main>
                </body></html>
                """, title, main)));
    }

    /**
     * Renders a full page.
     *
     * @param isRefreshed whether the script auto-refreshes the page; a form response, such as a new secret key, is
     *     shown only once
     */
    static Response page(
            int status,
            String title,
            List<Item> menu,
            String user,
            String notice,
            String command,
            Instant now,
            boolean isRefreshed,
            Html main) {
        Html links = Html.join(menu.stream()
                .map(item -> Html.of(
                        "<li><a href=\"{}\"{}>{}</a></li>",
                        item.path,
                        item.isCurrent ? new Html(" aria-current=\"page\"") : Html.NONE,
                        item.title)));
        return response(
                status,
                head(title)
                        .plus(Html.of(
                                """
                <body>
                <a class="skip" href="#main">Skip to content</a>
                <header>
                <p class="brand"><a href="./">Kelp</a></p>
                <form class="search" role="search" action="search"><input type="search" name="q" placeholder="Search"
                aria-label="Search the console" spellcheck="false"></form>
                <nav aria-label="Main"><ul>
                {}
                </ul></nav>
                <form class="account" method="post" action="logout"><a href="sessions" title="Logged in as {}. View sessions">{}</a>
                <button type="button" data-theme-switch hidden>Dark</button><button>Log out</button></form>
                </header>
                <div class="content">
                <p id="notice" role="status">{}</p>
                <main id="main" tabindex="-1">
                <h1>{}</h1>
                {}
                </main>
                <footer>
                {}
                <p>Kelp {} · Last updated <time{} datetime="{}" data-format="time">{} UTC</time></p>
                </footer>
                </div>
                </body></html>
                """,
                                links,
                                user,
                                user,
                                notice,
                                title,
                                main,
                                command.isEmpty()
                                        ? Html.NONE
                                        : Html.of(
                                                "<p class=\"command\">Equivalent <code>weed shell</code> command: <code>{}</code></p>",
                                                command),
                                KelpVersion.RELEASE,
                                new Html(" id=\"as-of\"").when(isRefreshed),
                                now,
                                CLOCK.format(now))));
    }

    private static Html head(String title) {
        return Html.of("""
                <!DOCTYPE html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta name="color-scheme" content="light dark">
                <title>{} · Kelp</title>
                <link rel="icon" href="icon.svg">
                <link rel="stylesheet" href="console.css">
                <script src="theme.js"></script>
                <script type="module" src="console.js"></script>
                </head>
                """, title);
    }

    private static Response response(int status, Html html) {
        return withSecurityHeaders(Response.of(status)
                        .header("Content-Type", "text/html; charset=utf-8")
                        .header("Cache-Control", "no-store")
                        .header("Content-Security-Policy", POLICY))
                .body(html.text());
    }

    /** Adds the security headers required on every console response. */
    public static Response withSecurityHeaders(Response response) {
        return response.header("X-Content-Type-Options", "nosniff").header("Referrer-Policy", "same-origin");
    }
}
