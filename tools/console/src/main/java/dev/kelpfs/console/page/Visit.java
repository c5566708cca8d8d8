package dev.kelpfs.console.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One request of a user who has logged in. Used by one thread. */
public final class Visit {
    private static final int MOST_FORM_BYTES = 1 << 20;

    private final Request request;
    private final LoginSession session;
    private final List<Page> pages;
    private final Page current;
    private final Notices notices;
    private final Instant now;
    private @Nullable Query form;
    private String change = "";

    /** @param pages all of the console, for the menu */
    public Visit(Request request, LoginSession session, List<Page> pages, Page current, Notices notices, Instant now) {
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

    /** Whether the user wants to change something. */
    public boolean isChange() {
        return !request.isRead();
    }

    /** A parameter of the address; empty text if it is not there. */
    public String parameter(String name) {
        return request.parameter(name).orElse("");
    }

    /** The same, which must not be empty. */
    public String requiredParameter(String name) {
        return request.parameter(name).filter(value -> !value.isEmpty())
                .orElseThrow(() -> new HttpException(400, "missing query parameter \"" + name + "\""));
    }

    /** A field of the form that was sent; empty text if it is not there. */
    public String field(String name) throws IOException {
        return form().first(name).orElse("");
    }

    /** All fields of that name, in their order. */
    public List<String> fields(String name) throws IOException {
        return form().all(name);
    }

    private Query form() throws IOException {
        // Else a GET with a body would get past the checks for changes.
        if (!isChange()) throw new HttpException(405, "forms must be submitted with POST");
        Query known = form;
        if (known == null) {
            byte[] body = new BodyInputStream(request.body()).readNBytes(MOST_FORM_BYTES + 1);
            if (body.length > MOST_FORM_BYTES) throw new HttpException(413, "the form exceeds 1 MiB");
            known = Query.parse(new String(body, UTF_8));
            form = known;
        }
        return known;
    }

    /** The value of a field, which must not be empty. */
    public String required(String name) throws IOException {
        String value = field(name).strip();
        if (value.isEmpty()) throw new HttpException(400, "\"" + name + "\" is required");
        return value;
    }

    /**
     * A command that ends with a name, for people to copy; empty if the name has characters that a shell reads as something else. In
     * {@code weed shell} a semicolon begins a new command even inside quotes.
     */
    public static String command(String command, String name) {
        return name.matches("[\\p{L}\\p{N}/._=@+,:~-]*") ? command + name : "";
    }

    /** Says what the user is about to change, for the list of events; also if it fails. */
    public void changes(String what) {
        change = what;
    }

    /** What the request was about to change; empty if it changed nothing. */
    public String change() {
        return change;
    }

    /** Shows a page. @param command of the shell that does or shows the same; empty if there is none */
    public Response show(String title, String command, Html main) {
        return show(200, title, command, main);
    }

    /** The same with another status. */
    public Response show(int status, String title, String command, Html main) {
        List<PageLayout.Item> menu = pages.stream().filter(page -> !page.title().isEmpty() && page.allowed().test(session))
                .map(page -> new PageLayout.Item(page.path().isEmpty() ? "./" : page.path(), page.title(), page == current)).toList();
        return PageLayout.page(status, title, menu, session.user(), notices.take(session.id()), command, now, !isChange(), main);
    }

    /** Goes on at another page, which says what was done. @param to relative to this one */
    public Response done(String message, String to) {
        notices.put(session.id(), message);
        return goOn(to);
    }

    /** Goes on at another page. */
    public static Response goOn(String to) {
        return PageLayout.guarded(Response.of(303).header("Location", to).header("Cache-Control", "no-store"));
    }

    /** What conditions of policies ask for, as far as a page knows it. */
    public List<String> conditionKey(String key) {
        return conditionKey(key, address(), now);
    }

    /** The same for a request without a session. */
    public static List<String> conditionKey(String key, String address, Instant now) {
        return key.equals("aws:sourceip") ? List.of(address) : key.equals("aws:currenttime") ? List.of(now.toString()) : List.of();
    }

    /** Who asked, for records: the address of the browser, as far as proxies on this machine tell it. */
    public String address() {
        return address(request);
    }

    /** The same for a request without a session. */
    public static String address(Request request) {
        return Optional.ofNullable(request.headers().get("x-forwarded-for"))
                .orElseGet(() -> request.remoteAddress().getAddress().getHostAddress());
    }
}
