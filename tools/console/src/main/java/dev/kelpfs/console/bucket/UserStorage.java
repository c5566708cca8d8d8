package dev.kelpfs.console.bucket;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.http.HttpException;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/**
 * Accesses buckets and objects through the S3 gateway with the user's own credentials, so that the user's policies also
 * apply in the console. Thread-safe.
 */
public final class UserStorage implements AutoCloseable {
    static final int MAX_BUCKET_NAMES = 1000;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(60);
    private static final int SERVER_ERROR = 500;

    private record Connection(URI gateway, S3Client client) {}

    private final Supplier<Optional<URI>> gateway;
    private final AtomicReference<Optional<Connection>> connection = new AtomicReference<>(Optional.empty());

    /**
     * Creates the client.
     *
     * @param gateway supplies the current gateway endpoint; empty if the cluster has none
     */
    public UserStorage(Supplier<Optional<URI>> gateway) {
        this.gateway = gateway;
    }

    /**
     * Returns the gateway endpoint.
     *
     * @throws HttpException 503 if there is no gateway
     */
    public URI gateway() {
        return gateway.get()
                .orElseThrow(() -> new HttpException(
                        503, "no S3 gateway is available; start one with weed s3, or start the server with -s3"));
    }

    public boolean hasGateway() {
        return gateway.get().isPresent();
    }

    /** Initializes the S3 client, which takes about a second, while the user is viewing the first page. */
    public void warmUp(LoginSession session) {
        try {
            call(s3 -> s3.listBuckets(all -> all.overrideConfiguration(as(session))));
        } catch (HttpException e) {
            // The error is shown when the user opens the bucket list.
        }
    }

    /**
     * Sends one request.
     *
     * @throws HttpException with the gateway's error message if the request is rejected
     */
    public <T> T call(Function<S3Client, T> request) {
        try {
            return request.apply(client());
        } catch (S3Exception e) {
            throw new HttpException(
                    e.statusCode() < 400 || e.statusCode() > 599 ? SERVER_ERROR : e.statusCode(), reason(e));
        } catch (SdkClientException e) {
            throw new HttpException(502, "the S3 gateway is unreachable: " + e.getMessage());
        }
    }

    /** Like {@link #call}, for a bucket setting that the gateway reports as 404 while it is not configured. */
    <T> Optional<T> setting(Function<S3Client, T> request) {
        return call(s3 -> {
            try {
                return Optional.of(request.apply(s3));
            } catch (S3Exception e) {
                if (e.statusCode() == 404 && !(e instanceof NoSuchBucketException)) return Optional.empty();
                throw e;
            }
        });
    }

    /** Returns the names of the user's first 1,000 buckets. */
    public List<String> bucketNames(LoginSession session) {
        return call(s3 -> s3.listBuckets(all -> all.maxBuckets(MAX_BUCKET_NAMES).overrideConfiguration(as(session))))
                .buckets()
                .stream()
                .map(Bucket::name)
                .toList();
    }

    private static String reason(S3Exception rejected) {
        String message = rejected.awsErrorDetails() == null
                ? ""
                : rejected.awsErrorDetails().errorMessage();
        return message == null || message.isEmpty()
                ? "the S3 gateway rejected the request (" + rejected.statusCode() + ")"
                : message;
    }

    /** Applies the user's credentials to a request. */
    public static Consumer<AwsRequestOverrideConfiguration.Builder> as(LoginSession session) {
        return options -> options.credentialsProvider(credentials(session));
    }

    /**
     * Creates a presigned URL.
     *
     * @param host scheme and host at which the recipient reaches the gateway
     * @param sign creates the URL
     */
    public static URL presign(LoginSession session, URI host, Function<S3Presigner, URL> sign) {
        try (S3Presigner presigner = S3Presigner.builder()
                .region(Region.US_EAST_1)
                .endpointOverride(host)
                .serviceConfiguration(
                        S3Configuration.builder().pathStyleAccessEnabled(true).build())
                .credentialsProvider(credentials(session))
                .build()) {
            return sign.apply(presigner);
        }
    }

    private static StaticCredentialsProvider credentials(LoginSession session) {
        return StaticCredentialsProvider.create(
                session.token().isEmpty()
                        ? AwsBasicCredentials.create(
                                session.key().id(), session.key().secret())
                        : AwsSessionCredentials.create(
                                session.key().id(), session.key().secret(), session.token()));
    }

    private S3Client client() {
        URI now = gateway();
        Optional<Connection> current = requireNonNull(connection.get());
        if (current.isPresent() && current.get().gateway.equals(now)) return current.get().client;
        synchronized (connection) {
            current = requireNonNull(connection.get());
            if (current.isPresent() && current.get().gateway.equals(now)) return current.get().client;
            S3Client created = S3Client.builder()
                    .httpClientBuilder(UrlConnectionHttpClient.builder()
                            .connectionTimeout(CONNECT_TIMEOUT)
                            .socketTimeout(SOCKET_TIMEOUT))
                    .region(Region.US_EAST_1)
                    .endpointOverride(now)
                    .forcePathStyle(true)
                    .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                    .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                    .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("none", "none")))
                    .build();
            connection.set(Optional.of(new Connection(now, created)));
            return created;
        }
    }

    @Override
    public void close() {
        connection.getAndSet(Optional.empty()).ifPresent(open -> open.client.close());
    }
}
