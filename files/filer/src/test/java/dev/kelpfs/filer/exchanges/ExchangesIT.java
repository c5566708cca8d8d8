package dev.kelpfs.filer.exchanges;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.TokenSettings;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.ExchangeReplay.Endpoint;
import dev.kelpfs.testkit.exchanges.RecordedExchanges;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays exchanges recorded against SeaweedFS to verify the behavior that its clients rely on. A case with a
 * {@code quirk} specifies the correct behavior, from which SeaweedFS deviates.
 */
class ExchangesIT {
    /** Suites whose cases use disjoint paths and can therefore run concurrently. */
    private static final List<String> INDEPENDENT = List.of(
            "append-offset",
            "chunks-and-etags",
            "conditions-grpc",
            "entries-grpc",
            "events-grpc",
            "kv-locks-grpc",
            "listing",
            "move-copy-delete",
            "ranges-and-conditions",
            "rename-grpc",
            "start-options",
            "tagging-and-headers",
            "tokens",
            "transactions-grpc",
            "ttl",
            "tus",
            "upload-forms");
    /** Suite in which each case replaces all path rules. */
    private static final String RULES = "path-configuration";

    private static final RecordedExchanges EXCHANGES = new RecordedExchanges();
    private static TestDirectory directory;
    private static FilerCluster cluster;
    private static final List<RpcChannels> CHANNELS = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("exchanges");
        cluster = FilerCluster.start(directory);
        add("filer", cluster.filer("names", UnaryOperator.identity()));
        Server small = cluster.filer(
                "small",
                config -> config.with(HttpSettings.CHUNK_BYTES, 1 << 20)
                        .with(HttpSettings.INLINE_BELOW_BYTES, 100)
                        .with(HttpSettings.ENCRYPTS_DATA, true)
                        .with(HttpSettings.LIST_LIMIT, 3)
                        .with(HttpSettings.READ_ONLY_PORT, OptionalInt.of(0))
                        .with(HttpSettings.TUS_PATH, ""));
        add("small", small);
        add(
                "readonly",
                small,
                new ServerAddress(
                        small.address().host(),
                        small.port("readonly").orElseThrow(),
                        small.address().grpcPort()));
        SecuritySettings keys =
                new SecuritySettings(TokenSettings.NONE, TokenSettings.of("writekey", "readkey"), List.of());
        add(
                "keyed",
                cluster.filer(
                        "keyed",
                        config -> config.withSecurity(keys)
                                .with(
                                        HttpSettings.ALLOWED_ORIGINS,
                                        List.of("http://good.example", "http://two.example"))
                                .with(HttpSettings.TUS_PATH, "")));
        SecuritySettings writes = new SecuritySettings(TokenSettings.NONE, TokenSettings.of("writekey", ""), List.of());
        add("ruled", cluster.filer("ruled", config -> config.withSecurity(writes)));
    }

    @AfterAll
    static void stop() throws IOException {
        EXCHANGES.close();
        CHANNELS.forEach(RpcChannels::close);
        cluster.close();
        directory.close();
    }

    private static void add(String name, Server server) {
        add(name, server, server.address());
    }

    private static void add(String name, Server server, ServerAddress address) {
        RpcChannels channels = new RpcChannels(cluster.rpc(), server.clientTls());
        CHANNELS.add(channels);
        ManagedChannel channel = channels.to(address);
        EXCHANGES.add(
                name,
                new Endpoint(
                        address.http(), (method, message, take) -> JsonCalls.call(channel, method, message, take)));
    }

    @TestFactory
    Stream<DynamicTest> responsesMatchRecordings() throws IOException {
        return EXCHANGES.concurrent(INDEPENDENT);
    }

    @TestFactory
    Stream<DynamicTest> enforcesPathRules() throws IOException {
        return EXCHANGES.sequential(RULES);
    }
}
