package dev.kelpfs.serving;

import dev.kelpfs.core.PublicUrl;
import dev.kelpfs.http.Response;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.Collection;

/**
 * Builds a server's HTML status page from headings, paragraphs, lists and tables, without scripts. All text is escaped.
 * Not thread-safe.
 */
public final class HtmlPage {
    private static final String STYLE =
            "body{font-family:sans-serif;margin:2em}table{border-collapse:collapse;margin-bottom:2em}"
                    + "td,th{border:1px solid #ccc;padding:.3em .6em;text-align:left}.bad{color:#a00}";

    private final StringBuilder html = new StringBuilder(4096);
    private boolean inTable;

    /** A table cell with a link or color. */
    public static final class Cell {
        private final String html;

        private Cell(String html) {
            this.html = html;
        }

        /**
         * Returns a cell that links to another server's status page.
         *
         * @param address the server's HTTP {@code host:port}
         */
        public static Cell server(String address) {
            return new Cell("<td>" + link(address) + "</td>");
        }

        /** Returns a cell with text in the error color. */
        public static Cell bad(String text) {
            return new Cell("<td class=\"bad\">" + escaped(text) + "</td>");
        }
    }

    /**
     * Starts a page.
     *
     * @param title the page title and top-level heading
     */
    public HtmlPage(String title) {
        html.append("<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>")
                .append(escaped(title))
                .append("</title><link rel=\"icon\" href=\"/favicon.ico\"><style>")
                .append(STYLE)
                .append("</style></head><body>\n<h1>")
                .append(escaped(title))
                .append("</h1>\n");
    }

    public HtmlPage heading(String text) {
        return element("<h2>", text, "</h2>\n");
    }

    public HtmlPage badHeading(String text) {
        return element("<h2 class=\"bad\">", text, "</h2>\n");
    }

    /** Adds a heading for a subsection. */
    public HtmlPage subheading(String text) {
        return element("<h3>", text, "</h3>\n");
    }

    /** Adds a paragraph, unless the text is empty. */
    public HtmlPage paragraph(String text) {
        return text.isEmpty() ? this : element("<p>", text, "</p>\n");
    }

    /** Adds a paragraph in the error color, unless the text is empty. */
    public HtmlPage badParagraph(String text) {
        return text.isEmpty() ? this : element("<p class=\"bad\">", text, "</p>\n");
    }

    /** Adds a sentence that ends with a link to another server's status page. */
    public HtmlPage paragraphWithServer(String text, String address) {
        endTable();
        html.append("<p>")
                .append(escaped(text))
                .append(' ')
                .append(link(address))
                .append("</p>\n");
        return this;
    }

    /**
     * Adds a bulleted list.
     *
     * @param maxLines maximum number of lines shown; the count of omitted lines follows
     */
    public HtmlPage list(Collection<String> lines, int maxLines) {
        endTable();
        html.append("<ul>");
        lines.stream()
                .limit(maxLines)
                .forEach(line -> html.append("<li>").append(escaped(line)).append("</li>"));
        html.append("</ul>\n");
        return lines.size() > maxLines ? paragraph("and " + (lines.size() - maxLines) + " more") : this;
    }

    /**
     * Starts a table.
     *
     * @param columns the column headers; none for a table with row headers
     */
    public HtmlPage table(String... columns) {
        endTable();
        inTable = true;
        html.append("<table>");
        if (columns.length == 0) return this;
        html.append("<tr>");
        for (String column : columns)
            html.append("<th>").append(escaped(column)).append("</th>");
        html.append("</tr>\n");
        return this;
    }

    /**
     * Adds a row to the current table.
     *
     * @param cells each a {@link Cell}, or any object to be rendered as text
     */
    public HtmlPage row(Object... cells) {
        html.append("<tr>");
        for (Object cell : cells) {
            if (cell instanceof Cell formatted) html.append(formatted.html);
            else html.append("<td>").append(escaped(String.valueOf(cell))).append("</td>");
        }
        html.append("</tr>\n");
        return this;
    }

    /** Adds a row with a row header. */
    public HtmlPage titledRow(String title, Object value) {
        html.append("<tr><th>")
                .append(escaped(title))
                .append("</th><td>")
                .append(escaped(String.valueOf(value)))
                .append("</td></tr>\n");
        return this;
    }

    /** Returns the finished page as a response. */
    public Response response() {
        endTable();
        return Response.of(200)
                .header(HttpHeaderNames.CONTENT_TYPE, "text/html; charset=utf-8")
                .body(html + "</body></html>\n");
    }

    /** Escapes text for HTML, including double-quoted attributes. */
    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    private static String link(String address) {
        return "<a href=\"" + escaped(PublicUrl.of("//", address, "/ui/index.html")) + "\">" + escaped(address)
                + "</a>";
    }

    private HtmlPage element(String start, String text, String end) {
        endTable();
        html.append(start).append(escaped(text)).append(end);
        return this;
    }

    private void endTable() {
        if (inTable) html.append("</table>\n");
        inTable = false;
    }
}
