package dev.kelpfs.console.page;

import dev.kelpfs.http.Response;
import gg.jte.Content;
import gg.jte.generated.precompiled.StaticTemplates;
import gg.jte.generated.precompiled.Templates;
import gg.jte.models.runtime.JteModel;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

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

    /** The templates in {@code src/main/jte}, one method each. They escape every value that is not itself a template. */
    public static final Templates TEMPLATES = new StaticTemplates();

    private PageLayout() {}

    /**
     * What surrounds the main part of a page.
     *
     * @param menu the items that the user may open
     * @param path the path of the page
     * @param isRefreshed whether the script auto-refreshes the page; a form response, such as a new secret key, is shown only once
     */
    public record Frame(
            String title,
            List<Menu> menu,
            String path,
            String user,
            String notice,
            String command,
            Instant now,
            boolean isRefreshed) {
        public Collection<List<Menu>> groups() {
            return menu.stream()
                    .collect(Collectors.groupingBy(Menu::group, TreeMap::new, Collectors.toList()))
                    .values();
        }

        public boolean isCurrent(Menu item) {
            return item.includes(path);
        }
    }

    /** Renders a page without the menu, for login and error pages. */
    public static Response small(int status, String title, Content main) {
        return response(status, TEMPLATES.layoutSmall(title, main));
    }

    static Response page(int status, Frame frame, Content main) {
        return response(status, TEMPLATES.layoutPage(frame, main));
    }

    private static Response response(int status, JteModel html) {
        return withSecurityHeaders(Response.of(status)
                        .header("Content-Type", "text/html; charset=utf-8")
                        .header("Cache-Control", "no-store")
                        .header("Content-Security-Policy", POLICY))
                .body(html.render());
    }

    /** Adds the security headers required on every console response. */
    public static Response withSecurityHeaders(Response response) {
        return response.header("X-Content-Type-Options", "nosniff").header("Referrer-Policy", "same-origin");
    }
}
