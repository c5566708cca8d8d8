package dev.kelpfs.s3;

import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.ExchangeReplay.Endpoint;
import dev.kelpfs.testkit.exchanges.RecordedExchanges;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays exchanges recorded against SeaweedFS to verify the behavior that its clients rely on. In a case with a
 * {@code quirk}, SeaweedFS behaves differently and the case specifies the correct response.
 */
class S3ExchangesIT {
    private static final List<String> FILES = List.of(
            "acl-policy",
            "buckets",
            "checksums",
            "configuration",
            "copy",
            "cors",
            "delete-many",
            "errors",
            "headers",
            "keys-and-encoding",
            "listing-v1",
            "listing-v2",
            "multipart",
            "object-lock",
            "objects",
            "post-policy",
            "ranges-and-conditions",
            "tagging",
            "versioning");

    private static final RecordedExchanges EXCHANGES = new RecordedExchanges();
    private static TestDirectory directory;
    private static S3Cluster cluster;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("s3-exchanges");
        UnaryOperator<S3Config> options = config -> config.with(S3Config.DELETES_FULL_BUCKETS, true);
        cluster = S3Cluster.start(directory, Identities.NONE, options);
        EXCHANGES.add("s3", Endpoint.ofHttp(cluster.url().getAuthority()));
        EXCHANGES.add("filer", Endpoint.ofHttp(cluster.filer()));
    }

    @AfterAll
    static void stop() throws IOException {
        EXCHANGES.close();
        cluster.close();
        directory.close();
    }

    @TestFactory
    Stream<DynamicTest> responsesMatchRecordings() throws IOException {
        return EXCHANGES.concurrent(FILES);
    }
}
