package dev.kelpfs.benchmarks.runner;

import java.util.ArrayList;
import java.util.List;

/** A Markdown table whose columns also line up in a terminal. Not thread-safe. */
public final class MarkdownTable {
    private final List<List<String>> rows = new ArrayList<>();

    /**
     * Creates a table.
     *
     * @param headers one header per column
     */
    public MarkdownTable(String... headers) {
        rows.add(List.of(headers));
    }

    /** Adds a row with one cell per column. */
    public void row(String... cells) {
        if (cells.length != rows.getFirst().size()) throw new IllegalArgumentException("expected one cell per column");
        rows.add(List.of(cells));
    }

    /** Renders the table. */
    public String render() {
        int columns = rows.getFirst().size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int c = 0; c < columns; c++)
                widths[c] = Math.max(widths[c], row.get(c).length());
        }
        StringBuilder text = new StringBuilder();
        for (int r = 0; r < rows.size(); r++) {
            for (int c = 0; c < columns; c++) {
                String cell = rows.get(r).get(c);
                String padding = " ".repeat(widths[c] - cell.length());
                // The first column is left-aligned, the others right-aligned.
                text.append("| ")
                        .append(c == 0 ? cell + padding : padding + cell)
                        .append(' ');
            }
            text.append("|\n");
            if (r == 0) {
                for (int c = 0; c < columns; c++) {
                    text.append('|').append("-".repeat(widths[c] + 1)).append(c == 0 ? '-' : ':');
                }
                text.append("|\n");
            }
        }
        return text.toString();
    }
}
