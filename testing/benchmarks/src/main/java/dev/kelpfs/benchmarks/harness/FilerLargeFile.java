package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares the throughput of one large file accessed by path with that of 64 MiB files accessed by id. Transfers work
 * as in {@code bench large}.
 */
final class FilerLargeFile {
    private static final int PIECE_BYTES = 64 << 20;
    private static final double MIB = 1 << 20;
    private static final int MIN_PERCENT = 70;

    private final Ticker ticker;
    private final int pieces;
    private final int rounds;

    /**
     * Creates the benchmark.
     *
     * @param mebibytes the file size
     */
    FilerLargeFile(Ticker ticker, int mebibytes, int rounds) {
        this.ticker = ticker;
        this.pieces = Math.max(1, (int) (mebibytes * MIB / PIECE_BYTES));
        this.rounds = rounds;
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    void measure(HttpFiles http, AllInOneServer server, byte[] content, MarkdownTable table)
            throws IOException, InterruptedException {
        ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);
        while (piece.hasRemaining()) piece.put(content, 0, Math.min(content.length, piece.remaining()));
        piece.flip();
        List<Double> idUp = new ArrayList<>();
        List<Double> idDown = new ArrayList<>();
        List<Double> pathUp = new ArrayList<>();
        List<Double> pathDown = new ArrayList<>();
        try (LargeTransfer byId = new LargeTransfer(server.volume());
                LargeTransfer byPath = new LargeTransfer(server.filer())) {
            for (int round = 0; round <= rounds; round++) {
                System.out.println(
                        round == 0 ? "large file: warming up" : "large file: round " + round + " of " + rounds);
                List<Double> ignored = new ArrayList<>();
                for (int i = 0; i < pieces; i++) {
                    FileId id = http.assign(server.master(), 1).first();
                    time(round == 0 ? ignored : idUp, 1, () -> byId.put("/" + id, piece, 1));
                    time(round == 0 ? ignored : idDown, 1, () -> expect(byId.get("/" + id), 1));
                }
                String path = "/large-" + round;
                time(round == 0 ? ignored : pathUp, pieces, () -> byPath.put(path, piece, pieces));
                time(round == 0 ? ignored : pathDown, pieces, () -> expect(byPath.get(path), pieces));
                http.delete(server.filer(), path);
            }
        }
        String size = String.format(Locale.ROOT, "%,d MiB", (long) (pieces * PIECE_BYTES / MIB));
        compare(table, "PUT", size, idUp, pathUp);
        compare(table, "GET", size, idDown, pathDown);
    }

    private static void compare(
            MarkdownTable table, String method, String size, List<Double> byId, List<Double> byPath) {
        double id = Medians.of(byId, rate -> rate);
        double path = Medians.of(byPath, rate -> rate);
        double percent = 100 * path / id;
        table.row(method + " of 64 MiB by file id", text("%,.0f MiB/s", id), "", "", "");
        table.row(
                method + " of " + size + " by path",
                text("%,.0f MiB/s", path),
                text("%.0f %% of the by-id rate", percent),
                "at least " + MIN_PERCENT + " %" + (percent < MIN_PERCENT ? " MISSED" : ""),
                "");
    }

    private void time(List<Double> rates, int count, Work work) throws IOException, InterruptedException {
        long start = ticker.nanos();
        work.run();
        rates.add(count * (PIECE_BYTES / MIB) / (ticker.since(start).toNanos() / 1e9));
    }

    private static void expect(long bytes, int pieces) throws IOException {
        if (bytes != (long) pieces * PIECE_BYTES)
            throw new IOException("expected " + (long) pieces * PIECE_BYTES + " bytes, got " + bytes);
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
