package dev.kelpfs.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** Minimal browser for tests: keeps cookies, follows redirects, and sends the Origin header with forms. */
final class Browser implements AutoCloseable {
    private final HttpClient client = HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .followRedirects(Redirect.NORMAL)
            .build();
    private final URI console;

    /**
     * Creates a browser.
     *
     * @param console the console URL, with a trailing slash
     */
    Browser(String console) {
        this.console = URI.create(console);
    }

    HttpResponse<String> open(String page) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(console.resolve(page)).build(), BodyHandlers.ofString());
    }

    /**
     * Follows a link.
     *
     * @param from URL of the referring page
     */
    HttpResponse<String> openFrom(String from, String page) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(console.resolve(page))
                        .header("Referer", from)
                        .build(),
                BodyHandlers.ofString());
    }

    /** Opens a page with a forged session cookie. */
    HttpResponse<String> openAs(String session, String page) throws IOException, InterruptedException {
        try (HttpClient other =
                HttpClient.newBuilder().followRedirects(Redirect.NORMAL).build()) {
            return other.send(
                    HttpRequest.newBuilder(console.resolve(page))
                            .header("Cookie", "kelp-console-0=" + session)
                            .build(),
                    BodyHandlers.ofString());
        }
    }

    /**
     * Sends an unsigned PUT to another server.
     *
     * @param address URL without the scheme
     */
    HttpResponse<String> put(String address, String content) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://" + address))
                        .PUT(BodyPublishers.ofString(content))
                        .build(),
                BodyHandlers.ofString());
    }

    /**
     * Submits a form from a console page.
     *
     * @param fields alternating names and values
     */
    HttpResponse<String> send(String page, String... fields) throws IOException, InterruptedException {
        return sendFrom("http://" + console.getAuthority(), page, fields);
    }

    /**
     * Submits a form with the given origin.
     *
     * @param origin value of the Origin header; empty to omit it, as a non-browser client would
     */
    HttpResponse<String> sendFrom(String origin, String page, String... fields)
            throws IOException, InterruptedException {
        return sendWithMethod("POST", origin, page, fields);
    }

    /** Like {@link #sendFrom}, but with an HTTP method that forms cannot use. */
    HttpResponse<String> sendWithMethod(String method, String origin, String page, String... fields)
            throws IOException, InterruptedException {
        StringBuilder form = new StringBuilder();
        for (int i = 0; i < fields.length; i += 2) {
            form.append(form.isEmpty() ? "" : "&")
                    .append(fields[i])
                    .append('=')
                    .append(URLEncoder.encode(fields[i + 1], UTF_8));
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(console.resolve(page))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .method(method, BodyPublishers.ofString(form.toString()));
        if (!origin.isEmpty()) request.header("Origin", origin);
        return client.send(request.build(), BodyHandlers.ofString());
    }

    @Override
    public void close() {
        client.close();
    }

    /** Returns the text of a page, with single spaces in place of tags and white space. */
    static String text(HttpResponse<String> page) {
        return page.body().replaceAll("(<[^>]*>|\\s)+", " ");
    }

    byte[] download(String page) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(console.resolve(page)).build(), BodyHandlers.ofByteArray())
                .body();
    }
}
