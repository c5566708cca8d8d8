package dev.kelpfs.benchmarks.harness;

/** Workload types in table order, each with its throughput target as a percentage of the Netty baseline. */
enum LoadKind {
    CEILING("ceiling: Netty, 1 KiB from memory", 0, 0),
    GET("GET 1 KiB, warm", 70, 80),
    RAW_POST("POST 1 KiB, raw", 55, 65),
    MULTIPART_POST("POST 1 KiB, multipart", 45, 55),
    /** Text is stored compressed and is inflated for clients that do not accept gzip, such as the load generator. */
    TEXT_GET("GET 4 KiB of text, inflated", 0, 0),
    TEXT_POST("POST 4 KiB of text, raw", 0, 0),
    ASSIGN("dir/assign", 55, 55);

    final String title;
    final int minPercent;
    final int goalPercent;

    LoadKind(String title, int minPercent, int goalPercent) {
        this.title = title;
        this.minPercent = minPercent;
        this.goalPercent = goalPercent;
    }
}
