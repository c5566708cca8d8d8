package dev.kelpfs.console.page;

import java.util.ArrayList;
import java.util.List;

/** Renders the tables of all pages. Tables wider than the window scroll horizontally. */
public final class Table {
    private static final String NUMERIC = "#";
    private static final String HIDDEN = "-";

    private Table() {}

    /**
     * Renders a table in a scrollable container.
     *
     * @param name accessible label for screen readers
     * @param columns column headers; {@code #Size} marks a numeric column, {@code -Delete} one with a hidden header
     * @param rows the rows, each starting with {@code
     * <tr>}
     * @param empty message shown instead if there are no rows
     */
    public static Html of(String name, List<String> columns, List<Html> rows, String empty) {
        if (rows.isEmpty()) return Html.of("<p class=\"empty\">{}</p>", empty);
        List<Html> titles = new ArrayList<>();
        for (String column : columns) {
            if (column.startsWith(NUMERIC))
                titles.add(Html.of("<th scope=\"col\" class=\"number\">{}", column.substring(1)));
            else if (column.startsWith(HIDDEN))
                titles.add(Html.of("<td><span class=\"visually-hidden\">{}</span>", column.substring(1)));
            else titles.add(Html.of("<th scope=\"col\">{}", column));
        }
        return Html.of("""
                <div class="table-scroll" tabindex="0" role="region" aria-label="{}"><table><thead><tr>{}</thead>
                <tbody>
                {}
                </tbody></table></div>
                """, name, Html.join(titles), Html.join(rows));
    }

    /** Renders a colored status label of kind {@code good}, {@code warning} or {@code bad}. */
    public static Html state(String kind, String word) {
        return Html.of("<span class=\"state {}\">{}</span>", kind, word);
    }

    /** Renders the link to the next page. */
    public static Html more(String link, String text) {
        return Html.of("<p class=\"more\"><a class=\"button\" rel=\"next\" href=\"{}\">{}</a></p>", link, text);
    }
}
