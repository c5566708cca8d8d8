package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Benchmarks the filer: small files by path versus by id, renames of large directories, a directory with very many
 * entries, and a large file. Exits with status 1 if any request failed.
 */
public final class FilerHarness {
    private static final int SMALL_FILE_BYTES = 1024;
    private static final int PATTERN_BYTES = 8 << 20;

    private final FilerOptions options;
    private final Ticker ticker = Ticker.system();
    private final Seed seed = Seed.announced("bench filer");
    private final MarkdownTable table = new MarkdownTable("", "median", "", "target", "server");
    private long failures;

    private FilerHarness(FilerOptions options) {
        this.options = options;
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        FilerHarness harness;
        try {
            harness = new FilerHarness(FilerOptions.parse(args));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        String title = harness.measure();
        System.out.println("\n" + title + "\n\n" + harness.table.render());
        System.exit(harness.failures == 0 ? 0 : 1);
    }

    private String measure() throws IOException, InterruptedException {
        HarnessOptions common = options.common();
        String generator;
        try (TestDirectory directory = TestDirectory.create("bench-filer")) {
            LoadGenerator load = Harness.generator(common, ticker, directory.path());
            generator = load.describe();
            boolean needsServer = options.parts().stream().anyMatch(part -> !part.equals(FilerOptions.NAMES));
            if (needsServer) withServer(load, directory);
            if (options.parts().contains(FilerOptions.NAMES)) names();
        }
        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", "
                + Runtime.getRuntime().availableProcessors() + " cores shared by server and load generator; "
                + generator + ", " + common.connections() + " keep-alive connections; medians of " + common.rounds()
                + " rounds of " + common.seconds() + " s; small files are 1 KiB";
    }

    private void withServer(LoadGenerator load, TestDirectory directory) throws IOException, InterruptedException {
        HarnessOptions common = options.common();
        try (HttpFiles http = new HttpFiles();
                AllInOneServer server = AllInOneServer.start(http, common.weed(), directory)) {
            if (options.parts().contains(FilerOptions.SMALL)) {
                Path lists = Files.createDirectories(directory.resolve("targets"));
                failures += new FilerSmallFiles(common, http, server, load, lists, seed.bytes(SMALL_FILE_BYTES))
                        .measure(table);
            }
            if (options.parts().contains(FilerOptions.RENAME)) {
                new FilerRenames(ticker, options.renamed(), common.rounds()).measure(server.filer(), table);
            }
            if (options.parts().contains(FilerOptions.LARGE)) {
                new FilerLargeFile(ticker, options.mebibytes(), common.rounds())
                        .measure(http, server, seed.bytes(PATTERN_BYTES), table);
            }
        }
    }

    private void names() throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(options.common().directory(), "kelp-bench-names-");
        try {
            ManyEntries.measure(directory, options.names(), table);
        } finally {
            RealDisk.create().deleteTree(directory);
        }
    }
}
