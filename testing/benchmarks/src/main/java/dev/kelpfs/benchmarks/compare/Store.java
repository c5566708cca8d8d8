package dev.kelpfs.benchmarks.compare;

/** The object stores that are compared, with their colors in the chart. */
enum Store {
    KELP("Kelp", "#1a7f5a"),
    MINIO("MinIO", "#c2703d"),
    SEAWEEDFS("SeaweedFS", "#6b7fa8");

    final String title;
    final String color;

    Store(String title, String color) {
        this.title = title;
        this.color = color;
    }
}
