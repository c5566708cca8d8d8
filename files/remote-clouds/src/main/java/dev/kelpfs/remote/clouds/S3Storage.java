package dev.kelpfs.remote.clouds;

import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.StorageUnavailableException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.BucketAlreadyOwnedByYouException;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Remote storage backed by an S3-compatible service. */
final class S3Storage implements RemoteStorage {
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int SERVER_ERROR = 500;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);
    /** Time limit until the content starts arriving, including retries, because a client may be waiting. */
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(30);

    private static final long MIN_PART_BYTES = 16 << 20;
    private static final int MAX_PARTS = 1000;
    private static final String OCTET_STREAM = "application/octet-stream";

    private final S3Client client;
    private final S3StorageSettings settings;

    private S3Storage(S3Client client, S3StorageSettings settings) {
        this.client = client;
        this.settings = settings;
    }

    /**
     * Opens the storage.
     *
     * @param endpoints rechecked before every request, because a host name can resolve to a different address at any
     *     time
     */
    static S3Storage open(S3StorageSettings settings, EndpointPolicy endpoints) {
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .connectionTimeout(CONNECT_TIMEOUT)
                        .socketTimeout(READ_TIMEOUT))
                .region(Region.of(settings.region()))
                .forcePathStyle(settings.isPathStyle())
                // Many S3-compatible providers do not support the newer AWS checksums.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .credentialsProvider(
                        settings.accessKey().isEmpty()
                                ? AnonymousCredentialsProvider.create()
                                : StaticCredentialsProvider.create(
                                        AwsBasicCredentials.create(settings.accessKey(), settings.secretKey())));
        if (!settings.endpoint().isEmpty()) {
            builder.endpointOverride(URI.create(settings.endpoint()))
                    .overrideConfiguration(more -> more.addExecutionInterceptor(new ExecutionInterceptor() {
                        @Override
                        public void beforeTransmission(
                                Context.BeforeTransmission request, ExecutionAttributes attributes) {
                            try {
                                endpoints.check(request.httpRequest().getUri());
                            } catch (IOException e) {
                                throw SdkClientException.create(e.getMessage(), e);
                            }
                        }
                    }));
        }
        return new S3Storage(builder.build(), settings);
    }

    private static <T> T call(String operation, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (SdkException e) {
            String message = operation + " failed: " + e.getMessage();
            boolean isRejection = e instanceof S3Exception response && response.statusCode() < SERVER_ERROR;
            throw affectsAllObjects(e)
                    ? new StorageUnavailableException(message, e, isRejection)
                    : new IOException(message, e);
        } catch (UncheckedIOException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw new IOException(operation + " failed: " + cause.getMessage(), cause);
        }
    }

    private static boolean affectsAllObjects(SdkException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            // Failing to read an upload's content is a local problem that affects only that object.
            if (cause instanceof UncheckedIOException) return false;
        }
        return !(failure instanceof S3Exception s3)
                || s3.statusCode() >= SERVER_ERROR
                || s3.statusCode() == FORBIDDEN
                || isBucketMissing(s3);
    }

    private static boolean isBucketMissing(S3Exception failure) {
        return failure.awsErrorDetails() != null
                && "NoSuchBucket".equals(failure.awsErrorDetails().errorCode());
    }

    private static boolean isMissing(IOException failure) {
        return failure.getCause() instanceof S3Exception s3 && s3.statusCode() == NOT_FOUND;
    }

    private static String name(String bucket, String key) {
        return "object " + key + " in bucket " + bucket;
    }

    @Override
    public List<String> buckets() throws IOException {
        return call(
                "bucket listing",
                () -> client.listBuckets().buckets().stream().map(Bucket::name).toList());
    }

    @Override
    public void createBucket(String name) throws IOException {
        // AWS requires a location constraint outside us-east-1, but other providers do not support one.
        boolean needsLocationConstraint =
                settings.endpoint().isEmpty() && !settings.region().equals("us-east-1");
        try {
            call(
                    "creation of bucket " + name,
                    () -> client.createBucket(request -> {
                        request.bucket(name);
                        if (needsLocationConstraint)
                            request.createBucketConfiguration(place -> place.locationConstraint(settings.region()));
                    }));
        } catch (IOException e) {
            if (!(e.getCause() instanceof BucketAlreadyOwnedByYouException)) throw e;
        }
    }

    @Override
    public boolean isEmpty(String bucket) throws IOException {
        return call(
                "listing of bucket " + bucket,
                () -> client.listObjectsV2(request -> request.bucket(bucket).maxKeys(1))
                        .contents()
                        .isEmpty());
    }

    @Override
    public void list(String bucket, String prefix, ObjectVisitor visitor) throws IOException {
        list(bucket, prefix, null, visitor, _ -> {});
    }

    @Override
    public void listLevel(String bucket, String prefix, ObjectVisitor objects, PrefixVisitor prefixes)
            throws IOException {
        list(bucket, prefix, "/", objects, prefixes);
    }

    private void list(
            String bucket, String prefix, @Nullable String delimiter, ObjectVisitor visitor, PrefixVisitor prefixes)
            throws IOException {

        String next = null;
        do {
            String token = next;
            var page = call(
                    "listing of bucket " + bucket,
                    () -> client.listObjectsV2(request -> request.bucket(bucket)
                            .prefix(prefix)
                            .delimiter(delimiter)
                            .continuationToken(token)));
            for (var common : page.commonPrefixes()) prefixes.visit(common.prefix());
            for (var object : page.contents()) {
                visitor.visit(new RemoteObject(
                        object.key(), object.size(), object.lastModified().getEpochSecond(), unquoted(object.eTag())));
            }
            next = Boolean.TRUE.equals(page.isTruncated()) ? page.nextContinuationToken() : null;
        } while (next != null);
    }

    private static String unquoted(String etag) {
        return etag == null ? "" : etag.replace("\"", "");
    }

    @Override
    public Optional<RemoteObject> find(String bucket, String key) throws IOException {
        try {
            HeadObjectResponse found = call(
                    "lookup of " + name(bucket, key),
                    () -> client.headObject(request -> request.bucket(bucket).key(key)));
            return Optional.of(new RemoteObject(
                    key, found.contentLength(), found.lastModified().getEpochSecond(), unquoted(found.eTag())));
        } catch (IOException e) {
            if (isMissing(e)) return Optional.empty();
            throw e;
        }
    }

    @Override
    public InputStream open(String bucket, String key, String etag, long offset, long length) throws IOException {
        return call(
                "read of " + name(bucket, key),
                () -> client.getObject(request -> {
                    request.bucket(bucket)
                            .key(key)
                            .range("bytes=" + offset + "-" + (offset + length - 1))
                            .overrideConfiguration(limits -> limits.apiCallTimeout(OPEN_TIMEOUT));
                    if (!etag.isEmpty()) request.ifMatch("\"" + etag + "\"");
                }));
    }

    @Override
    public RemoteObject put(String bucket, String key, Content content, long bytes, String mime) throws IOException {
        String type = mime.isEmpty() ? OCTET_STREAM : mime;
        if (bytes > MIN_PART_BYTES) {
            putMultipart(bucket, key, content, bytes, type);
        } else {
            call(
                    "upload of " + name(bucket, key),
                    () -> client.putObject(
                            request -> {
                                request.bucket(bucket).key(key).contentType(type);
                                if (!settings.storageClass().isEmpty()) request.storageClass(settings.storageClass());
                            },
                            body(content, 0, bytes, type)));
        }
        // Look the object up again, because that is the only way to get the modification time that listings will
        // report.
        return find(bucket, key).orElseThrow(() -> new IOException(name(bucket, key) + " is missing after upload"));
    }

    private static RequestBody body(Content content, long offset, long bytes, String type) {
        return RequestBody.fromContentProvider(
                () -> {
                    try {
                        return bytes == 0 ? InputStream.nullInputStream() : content.open(offset, bytes);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                bytes,
                type);
    }

    private void putMultipart(String bucket, String key, Content content, long bytes, String type) throws IOException {
        long partBytes = MIN_PART_BYTES;
        while (bytes / partBytes >= MAX_PARTS) partBytes *= 4;
        String upload = call(
                "upload of " + name(bucket, key),
                () -> client.createMultipartUpload(request -> {
                            request.bucket(bucket).key(key).contentType(type);
                            if (!settings.storageClass().isEmpty()) request.storageClass(settings.storageClass());
                        })
                        .uploadId());
        try {
            List<CompletedPart> parts = new ArrayList<>();
            for (long offset = 0; offset < bytes; offset += partBytes) {
                int number = parts.size() + 1;
                long from = offset;
                long length = Math.min(partBytes, bytes - offset);
                String etag = call(
                        "upload of part " + number + " of " + name(bucket, key),
                        () -> client.uploadPart(
                                        request -> request.bucket(bucket)
                                                .key(key)
                                                .uploadId(upload)
                                                .partNumber(number),
                                        body(content, from, length, type))
                                .eTag());
                parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
            }
            call(
                    "completion of the upload of " + name(bucket, key),
                    () -> client.completeMultipartUpload(request ->
                            request.bucket(bucket).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts))));
        } catch (IOException failed) {
            try {
                call(
                        "abort of the failed upload of " + name(bucket, key),
                        () -> client.abortMultipartUpload(
                                request -> request.bucket(bucket).key(key).uploadId(upload)));
            } catch (IOException e) {
                failed.addSuppressed(e);
            }
            throw failed;
        }
    }

    @Override
    public Optional<RemoteObject> copy(String bucket, String fromKey, String toKey) throws IOException {
        try {
            call(
                    "copy of " + name(bucket, fromKey) + " to " + toKey,
                    () -> client.copyObject(request -> request.sourceBucket(bucket)
                            .sourceKey(fromKey)
                            .destinationBucket(bucket)
                            .destinationKey(toKey)));
            return find(bucket, toKey);
        } catch (IOException e) {
            if (isMissing(e)) return Optional.empty();
            throw e;
        }
    }

    @Override
    public void delete(String bucket, String key) throws IOException {
        try {
            call(
                    "deletion of " + name(bucket, key),
                    () -> client.deleteObject(request -> request.bucket(bucket).key(key)));
        } catch (IOException e) {
            if (!isMissing(e)) throw e;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
