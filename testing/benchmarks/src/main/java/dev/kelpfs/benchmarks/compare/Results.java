package dev.kelpfs.benchmarks.compare;

import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.MarkdownTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The figures of a comparison, as a page and as a chart. Both show medians. Not thread-safe. */
final class Results {
    static final String DESCRIPTION = "S3 throughput and memory of Kelp, MinIO and SeaweedFS";

    private static final int WIDTH = 720;
    private static final int BARS_LEFT = 190;
    private static final int BARS_WIDTH = 400;
    private static final int BAR_HEIGHT = 13;
    private static final int GROUP_GAP = 12;
    private static final int TOP = 44;

    private final Map<Line, Map<Store, Figure>> figures = new LinkedHashMap<>();

    /** What a line measures. */
    enum Kind {
        RATE("Throughput"),
        CPU("Server CPU time"),
        MEMORY("Peak resident memory");

        private final String heading;

        Kind(String heading) {
            this.heading = heading;
        }
    }

    private record Line(Kind kind, String title) {}

    void add(Kind kind, String title, Store store, Figure figure) {
        figures.computeIfAbsent(new Line(kind, title), _ -> new EnumMap<>(Store.class))
                .put(store, figure);
    }

    /** Returns a section with a table for each kind. */
    String tables() {
        StringBuilder text = new StringBuilder();
        for (Kind kind : Kind.values()) {
            List<String> headers = new ArrayList<>(List.of(""));
            for (Store store : Store.values()) headers.add(store.title);
            headers.add("Kelp / best other");
            MarkdownTable table = new MarkdownTable(headers.toArray(String[]::new));
            figures.forEach((line, stores) -> {
                if (line.kind != kind) return;
                List<String> cells = new ArrayList<>(List.of(line.title));
                for (Store store : Store.values()) cells.add(stores.containsKey(store) ? label(stores.get(store)) : "");
                cells.add(verdict(kind, stores));
                table.row(cells.toArray(String[]::new));
            });
            text.append("### ")
                    .append(kind.heading)
                    .append("\n\n")
                    .append(table.render())
                    .append('\n');
        }
        return text.toString();
    }

    /** Returns an SVG image with a group of bars for each rate and for memory. Each group has its own scale. */
    String chart(String caption) {
        StringBuilder shapes = new StringBuilder();
        int x = BARS_LEFT;
        for (Store store : Store.values()) {
            shapes.append(bar(x, 14, BAR_HEIGHT, store)).append(text(x + 18, 24, "start", store.title));
            x += 100;
        }
        int y = TOP;
        for (Kind kind : List.of(Kind.RATE, Kind.MEMORY)) {
            for (Map.Entry<Line, Map<Store, Figure>> line : figures.entrySet()) {
                if (line.getKey().kind == kind) y = drawGroup(shapes, y, line.getKey(), line.getValue());
            }
        }
        shapes.append(text(WIDTH / 2, y + 8, "middle", caption));
        shapes.append(text(
                WIDTH / 2,
                y + 22,
                "middle",
                "Kelp and MinIO sync each upload; SeaweedFS does not, nor does Kelp in the relaxed row"));
        return String.format(Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="11" fill="#24292f">
                <title>%s</title>
                <rect width="100%%" height="100%%" rx="6" fill="#fff"/>
                %s</svg>
                """, WIDTH, y + 34, DESCRIPTION, shapes);
    }

    /** Returns the position below the group. */
    private static int drawGroup(StringBuilder shapes, int top, Line line, Map<Store, Figure> stores) {
        double max = stores.values().stream().mapToDouble(Figure::median).max().orElseThrow();
        shapes.append(text(BARS_LEFT - 10, top + 10, "end", line.title));
        if (line.kind == Kind.MEMORY)
            shapes.append(text(BARS_LEFT - 10, top + 10 + BAR_HEIGHT, "end", "memory: less is better"));
        int y = top;
        for (Map.Entry<Store, Figure> each : stores.entrySet()) {
            int width = (int) Math.round(BARS_WIDTH * each.getValue().median() / max);
            shapes.append(bar(BARS_LEFT, y, width, each.getKey()));
            shapes.append(text(BARS_LEFT + width + 5, y + 10, "start", label(each.getValue())));
            y += BAR_HEIGHT;
        }
        return y + GROUP_GAP;
    }

    private static String bar(int x, int y, int width, Store store) {
        return String.format(
                Locale.ROOT,
                "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\"/>\n",
                x,
                y,
                width,
                BAR_HEIGHT - 1,
                store.color);
    }

    private static String text(int x, int y, String anchor, String text) {
        return String.format(Locale.ROOT, "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>\n", x, y, anchor, text);
    }

    private static String label(Figure figure) {
        return figure.format(figure.median()) + (figure.failures() > 0 ? ", " + figure.failures() + " failed" : "");
    }

    private static String verdict(Kind kind, Map<Store, Figure> stores) {
        Comparator<Double> better = kind == Kind.RATE ? Comparator.naturalOrder() : Comparator.reverseOrder();
        Optional<Double> best = stores.entrySet().stream()
                .filter(each -> each.getKey() != Store.KELP)
                .map(each -> each.getValue().median())
                .max(better);
        Figure kelp = stores.get(Store.KELP);
        if (kelp == null || best.isEmpty()) return "";
        String ratio = String.format(Locale.ROOT, "%.2f", kelp.median() / best.get());
        return better.compare(kelp.median(), best.get()) < 0 ? "**" + ratio + ", behind**" : ratio;
    }
}
