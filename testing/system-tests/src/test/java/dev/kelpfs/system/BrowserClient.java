package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.imageio.ImageIO;

/** Headless Chromium, running pages stored on the server that upload and display files. */
final class BrowserClient implements RealClient {
    private static final String SELECT_FILE_SCRIPT = """
            const chosen = new DataTransfer();
            chosen.items.add(new File(["what was chosen"], "a \\u00e4 b.txt", {type: "text/plain"}));
            document.getElementById("file").files = chosen.files;
            """;

    @Override
    public String name() {
        return "Chromium";
    }

    @Override
    public Optional<String> missing() {
        return browser().isPresent() ? Optional.empty() : Optional.of("Chromium is not installed (Debian: chromium)");
    }

    @Override
    public String version() throws IOException {
        Process process = new ProcessBuilder(browser().orElseThrow(), "--version").start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return output.replaceAll("(?s)^(Chromium|Google Chrome) ([0-9.]+).*", "$1 $2");
    }

    @Override
    public List<Trial> trials() {
        return List.of(
                new Trial("submits a form with a file", BrowserClient::form),
                new Trial("fetch() with FormData, from another origin", BrowserClient::crossOriginFetch),
                new Trial("loads a page, stylesheet, script and images", BrowserClient::page),
                new Trial("resized image, SVG and range request", BrowserClient::images),
                new Trial("revalidates by ETag and reads from cache", BrowserClient::revalidates));
    }

    private static Optional<String> browser() {
        return ClientSite.program("chromium", "chromium-browser", "google-chrome");
    }

    /** Returns the DOM after the page's scripts have run. */
    private static String dom(ClientSite site, String url) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                browser().orElseThrow(),
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--user-data-dir=" + site.target().getParent(),
                "--virtual-time-budget=20000",
                "--dump-dom",
                url));
        return site.run(command, 0);
    }

    private static String page(ClientSite site, String html) throws Exception {
        String url = site.newFileUrl();
        site.form(
                url,
                "page.html",
                ("<!DOCTYPE html><meta charset=utf-8>" + html).getBytes(StandardCharsets.UTF_8),
                "text/html");
        return url;
    }

    private static void form(ClientSite site) throws Exception {
        String target = site.newFileUrl();
        String page = page(
                site,
                "<form method=post enctype=multipart/form-data action=\"" + target + "\">"
                        + "<input name=title value=\"A day\"><input type=file id=file name=file><button id=send>Send</button></form>"
                        + "<script>" + SELECT_FILE_SCRIPT + "document.getElementById('send').click();</script>");
        assertThat(dom(site, page)).as("the response is displayed").contains("\"name\":\"a ä b.txt\"", "\"size\":15");
        FullResponse response = site.assertStored(target, "what was chosen".getBytes(StandardCharsets.US_ASCII));
        assertThat(response.header("Content-Type")).startsWith("text/plain");
    }

    private static void crossOriginFetch(ClientSite site) throws Exception {
        String target = site.newFileUrl();
        String page = page(site, """
                <p id=out>nothing</p><input type=file id=file>
                <script>%s
                (async () => {
                  const form = new FormData();
                  form.append("file", document.getElementById("file").files[0]);
                  const stored = await fetch("%s", {method: "POST", body: form, headers: {"Seaweed-Colour": "blue"}});
                  const back = await fetch("%s");
                  const gone = await fetch("%s", {method: "DELETE"});
                  document.getElementById("out").textContent =
                      [stored.status, (await stored.json()).size, await back.text(), gone.status].join(" ");
                })().catch(e => document.getElementById("out").textContent = "failed: " + e);
                </script>""".formatted(SELECT_FILE_SCRIPT, target, target, target));
        assertThat(dom(site, page.replace("127.0.0.1", "localhost"))).contains(">201 15 what was chosen 202<");
    }

    private static void page(ClientSite site) throws Exception {
        String image = image(site, 40, 30);
        String style = site.newFileUrl();
        site.form(style, "a.css", "#out { color: rgb(1, 2, 3) }".getBytes(StandardCharsets.US_ASCII), "text/css");
        String script = site.newFileUrl();
        site.form(script, "a.js", """
                window.onload = () => document.getElementById("out").textContent =
                    getComputedStyle(document.getElementById("out")).color + " " + document.images[0].naturalWidth;
                """.getBytes(StandardCharsets.US_ASCII), "text/javascript");
        String page = page(
                site,
                "<link rel=stylesheet href=\"" + style + "\"><script src=\"" + script + "\"></script>" + "<img src=\""
                        + image + "\"><p id=out>nothing</p>");
        assertThat(dom(site, page)).contains(">rgb(1, 2, 3) 40<");
    }

    private static void images(ClientSite site) throws Exception {
        String image = image(site, 400, 300);
        String svg = site.newFileUrl();
        site.form(
                svg,
                "a.svg",
                "<svg xmlns='http://www.w3.org/2000/svg' width='21' height='10'/>".getBytes(StandardCharsets.US_ASCII),
                "image/svg+xml");
        String page = page(
                site,
                "<img src=\"" + image + "?width=50\"><img src=\"" + svg + "\"><p id=out>nothing</p><script>"
                        + "window.onload = async () => { const part = await fetch('" + svg
                        + "', {headers: {Range: 'bytes=0-3'}});"
                        + "document.getElementById('out').textContent = [document.images[0].naturalWidth, document.images[1].naturalWidth,"
                        + " part.status, await part.text()].join(' '); }</script>");
        assertThat(dom(site, page)).contains(">50 21 206 &lt;svg<");
    }

    private static void revalidates(ClientSite site) throws Exception {
        String file = site.newFileUrl();
        site.form(file, "a.txt", "words".getBytes(StandardCharsets.US_ASCII), "text/plain");
        String page = page(site, """
                <p id=out>nothing</p><script>(async () => {
                  await (await fetch("%1$s", {cache: "no-cache"})).text();
                  const again = await (await fetch("%1$s", {cache: "no-cache"})).text();
                  const entries = performance.getEntriesByName("%1$s");
                  document.getElementById("out").textContent = again + " " + entries.length + " " + (entries[1].transferSize < 301);
                })()</script>""".formatted(file));
        assertThat(dom(site, page)).as("the second response has no body").contains(">words 2 true<");
    }

    private static String image(ClientSite site, int width, int height) throws Exception {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB), "png", png);
        String url = site.newFileUrl();
        site.form(url, "picture.png", png.toByteArray(), "image/png");
        return url;
    }
}
