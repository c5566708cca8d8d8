package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.runner.Options;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The options of {@code ./bench failover}, which testing/benchmarks/README.md describes.
 *
 * @param servers the number of simulated volume servers, or 0 to run real ones
 * @param only the scenarios to run with simulated servers
 */
record FailoverOptions(
        Path weed,
        int rounds,
        int fresh,
        int volumes,
        int restarts,
        List<Deployment> deployments,
        int servers,
        List<String> only) {

    /** Reads the options; throws {@link IllegalArgumentException} if one is invalid. */
    static FailoverOptions of(Options options) {
        int servers = options.number("servers", 0, 0, 10_000);
        String form = options.choice("form", "all", "three", "six", "s3");
        return new FailoverOptions(
                Options.weed(),
                options.number("rounds", 30, 0, 1_000),
                options.number("fresh", 3, 0, 100),
                options.number("volumes", 1_000, servers, servers == 0 ? 10_000 : 10_000_000),
                options.number("restarts", 3, 1, 100),
                Stream.of(Deployment.values())
                        .filter(each -> form.equals("all") || form.equals(each.argument))
                        .toList(),
                servers,
                options.only("leader", "rack", "reconnect", "restart", "idle"));
    }

    boolean measures(String part) {
        return only.contains(part);
    }
}
