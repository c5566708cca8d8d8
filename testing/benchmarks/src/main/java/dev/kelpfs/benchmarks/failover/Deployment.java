package dev.kelpfs.benchmarks.failover;

/** Process layout for three masters and three volume servers. */
enum Deployment {
    /**
     * Separate {@code weed master} and {@code weed volume} processes: killing a master leaves all volume servers
     * running.
     */
    SIX("six processes"),
    /** {@code weed server}: a master and a volume server share a process and are killed together. */
    THREE("three processes"),

    /** {@code weed server -s3}: each process also has a filer and an S3 gateway. */
    S3("three S3 nodes");

    final String label;

    Deployment(String label) {

        this.label = label;
    }
}
