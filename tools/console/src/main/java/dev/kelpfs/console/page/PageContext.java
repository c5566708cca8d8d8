package dev.kelpfs.console.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import gg.jte.Content;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The context of one request from a logged-in user. Not thread-safe. */
public final class PageContext {
    private static final int MAX_FORM_BYTES = 1 << 20;

    private final Request request;
    private final LoginSession session;
    private final List<Page> pages;
    private final Page current;
    private final Notices notices;
    private final Instant now;
    private @Nullable Query form;
    private String change = "";

    /**
     * Creates the context.
     *
     * @param pages all console pages, for the menu
     */
    public PageContext(
            Request request, LoginSession session, List<Page> pages, Page current, Notices notices, Instant now) {
        this.request = request;
        this.session = session;
        this.pages = pages;
        this.current = current;
        this.notices = notices;
        this.now = now;
    }

    public Request request() {
        return request;
    }

    public LoginSession session() {
        return session;
    }

    public Instant now() {
        return now;
    }

    /** Returns whether this is a write request. */
    public boolean isChange() {
        return !request.isRead();
    }

    /** Returns a query parameter, or an empty string if it is absent. */
    public String parameter(String name) {
        return request.parameter(name).orElse("");
    }

    /** Like {@link #parameter}, but rejects an empty value. */
    public String requiredParameter(String name) {
        return request.parameter(name)
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> new HttpException(400, "missing query parameter \"" + name + "\""));
    }

    /** Returns a field of the submitted form, or an empty string if it is absent. */
    public String field(String name) throws IOException {
        return form().first(name).orElse("");
    }

    /** Returns all values of a form field, in order. */
    public List<String> fields(String name) throws IOException {
        return form().all(name);
    }

    private Query form() throws IOException {
        // Otherwise a GET with a body would bypass the checks for write requests.
        if (!isChange()) throw new HttpException(405, "forms must be submitted with POST");
        Query parsed = form;
        if (parsed == null) {
            byte[] body = new BodyInputStream(request.body()).readNBytes(MAX_FORM_BYTES + 1);
            if (body.length > MAX_FORM_BYTES) throw new HttpException(413, "the form exceeds 1 MiB");
            parsed = Query.parse(new String(body, UTF_8));
            form = parsed;
        }
        return parsed;
    }

    /** Returns a required form field, which must not be empty. */
    public String required(String name) throws IOException {
        String value = field(name).strip();
        if (value.isEmpty()) throw new HttpException(400, "\"" + name + "\" is required");
        return value;
    }

    /**
     * Returns a copyable command that ends with a name, or an empty string if the name contains shell metacharacters.
     * In {@code weed shell}, a semicolon starts a new command even inside quotes.
     */
    public static String command(String command, String name) {
        return name.matches("[\\p{L}\\p{N}/._=@+,:~-]*") ? command + name : "";
    }

    /**
     * Describes the change that the user is about to make, for the event log. It is recorded even if the change fails.
     */
    public void audit(String description) {
        change = description;
    }

    /** Returns the description of the attempted change, or an empty string if there was none. */
    public String change() {
        return change;
    }

    /**
     * Renders a page.
     *
     * @param command the equivalent shell command; empty if there is none
     */
    public Response show(String title, String command, Content main) {
        return show(200, title, command, main);
    }

    /** Renders a page with the given HTTP status. */
    public Response show(int status, String title, String command, Content main) {
        return PageLayout.page(
                status,
                new PageLayout.Frame(
                        title,
                        menu(),
                        current.path(),
                        session.user(),
                        notices.take(session.id()),
                        command,
                        now,
                        !isChange()),
                main);
    }

    /** Returns the menu items that the user may open. */
    public List<Menu> menu() {
        return Stream.of(Menu.values())
                .filter(item -> pages.stream()
                        .anyMatch(page -> page.path().equals(item.path())
                                && page.allowed().test(session)))
                .toList();
    }

    /**
     * Redirects to another page, which shows the message.
     *
     * @param to the target, relative to this page
     */
    public Response done(String message, String to) {
        notices.put(session.id(), message);
        return redirect(to);
    }

    /** Redirects to another page. */
    public static Response redirect(String to) {
        return PageLayout.withSecurityHeaders(
                Response.of(303).header("Location", to).header("Cache-Control", "no-store"));
    }

    /** Returns the values of a policy condition key, to the extent that the console knows them. */
    public List<String> conditionKey(String key) {
        return conditionKey(key, address(), now);
    }

    /** Returns the values of a policy condition key for a request without a session. */
    public static List<String> conditionKey(String key, String address, Instant now) {
        return key.equals("aws:sourceip")
                ? List.of(address)
                : key.equals("aws:currenttime") ? List.of(now.toString()) : List.of();
    }

    /** Returns the client address for the audit log, as forwarded by local proxies. */
    public String address() {
        return address(request);
    }

    /** Returns the client address of a request without a session. */
    public static String address(Request request) {
        return Optional.ofNullable(request.headers().get("x-forwarded-for"))
                .orElseGet(() -> request.remoteAddress().getAddress().getHostAddress());
    }
}
