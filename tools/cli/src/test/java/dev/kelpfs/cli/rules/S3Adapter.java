package dev.kelpfs.cli.rules;

import dev.kelpfs.s3.operation.S3Operation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

/** Adapter for the Amazon S3 SDK. */
final class S3Adapter implements ProtocolAdapter, FileClient {
    /** Operations that modify files, as opposed to only their attributes. */
    static final Set<S3Operation> OPERATIONS = EnumSet.of(
            S3Operation.PUT_OBJECT,
            S3Operation.CREATE_MULTIPART_UPLOAD,
            S3Operation.UPLOAD_PART,
            S3Operation.COMPLETE_MULTIPART_UPLOAD,
            S3Operation.COPY_OBJECT,
            S3Operation.RENAME_OBJECT,
            S3Operation.DELETE_OBJECT,
            S3Operation.DELETE_OBJECTS,
            // Covered by the above: a form POST is an upload, a copied part is a part, and an aborted upload leaves no
            // file.
            S3Operation.POST_OBJECT,
            S3Operation.UPLOAD_PART_COPY,
            S3Operation.ABORT_MULTIPART_UPLOAD);

    static final Set<S3Operation> ATTRIBUTE_OPERATIONS =
            EnumSet.of(S3Operation.RESTORE_OBJECT, S3Operation.PUT_OBJECT_RETENTION, S3Operation.PUT_OBJECT_LEGAL_HOLD);

    private static final String BUCKETS = "/buckets/";

    private final String name;
    private final S3Client client;

    S3Adapter(String name, int port) {
        this.name = name;
        this.client = S3Client.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + port))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .httpClient(UrlConnectionHttpClient.create())
                .overrideConfiguration(options -> options.retryStrategy(retries -> retries.maxAttempts(1)))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(AllProtocolsCluster.USER, AllProtocolsCluster.SECRET)))
                .build();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean hasUsers() {
        return true;
    }

    @Override
    public Set<Operation> unsupported() {
        return EnumSet.of(
                Operation.RESTORE,
                Operation.APPEND,
                Operation.EDIT,
                Operation.COPY_DIRECTORY_IN,
                Operation.MOVE_DIRECTORY_IN,
                Operation.MOVE_DIRECTORY_OUT,
                Operation.RENAME_DIRECTORY,
                Operation.MOVE_ABOVE,
                Operation.DELETE_ABOVE);
    }

    @Override
    public void read(String path, int from, int count, OutputStream out) throws Exception {
        String[] names = path.substring(BUCKETS.length()).split("/", 2);
        try (InputStream in = client.getObject(
                request -> request.bucket(names[0]).key(names[1]).range("bytes=" + from + "-" + (from + count - 1)))) {
            ProtocolAdapter.copy(in, count, out);
        } catch (SdkServiceException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void run(Operation operation, String from, String to) throws Exception {
        String path = (to.isEmpty() ? from : to).substring(BUCKETS.length());
        String bucket = path.substring(0, path.indexOf('/'));
        String key = path.substring(bucket.length() + 1);
        String source = from.isEmpty() ? "" : from.substring(BUCKETS.length());
        try {
            switch (operation) {
                case UPLOAD, REPLACE ->
                    client.putObject(
                            request -> request.bucket(bucket).key(key), RequestBody.fromString(Operation.CONTENT));
                case PARTS -> multipartUpload(bucket, key);
                case COPY_IN, COPY_OVER, COPY_OUT ->
                    client.copyObject(request -> request.sourceBucket(bucket)
                            .sourceKey(source.substring(bucket.length() + 1))
                            .destinationBucket(bucket)
                            .destinationKey(key));
                case MOVE_IN, MOVE_OVER, MOVE_OUT ->
                    client.renameObject(
                            request -> request.bucket(bucket).key(key).renameSource("/" + source));
                case DELETE ->
                    client.deleteObject(request -> request.bucket(bucket).key(key));
                case DELETE_BATCH -> {
                    DeleteObjectsResponse deleted = client.deleteObjects(request -> request.bucket(bucket)
                            .delete(all -> all.objects(
                                    ObjectIdentifier.builder().key(key).build())));
                    if (deleted.hasErrors())
                        throw new RejectedException(
                                deleted.errors().getFirst().code(),
                                deleted.errors().toString());
                }
                case RESTORE,
                        APPEND,
                        EDIT,
                        COPY_DIRECTORY_IN,
                        MOVE_DIRECTORY_IN,
                        MOVE_DIRECTORY_OUT,
                        RENAME_DIRECTORY,
                        MOVE_ABOVE,
                        DELETE_ABOVE -> throw new IllegalArgumentException(name() + " does not support " + operation);
            }
        } catch (SdkServiceException e) {
            throw rejection(e);
        }
    }

    private static RejectedException rejection(SdkServiceException failure) throws IOException {
        if (failure.statusCode() >= 500) throw new IOException(failure);
        return new RejectedException(Integer.toString(failure.statusCode()), failure.getMessage());
    }

    private void multipartUpload(String bucket, String key) {
        String id = client.createMultipartUpload(
                        request -> request.bucket(bucket).key(key))
                .uploadId();
        String tag = client.uploadPart(
                        request -> request.bucket(bucket).key(key).uploadId(id).partNumber(1),
                        RequestBody.fromString(Operation.CONTENT))
                .eTag();
        client.completeMultipartUpload(request -> request.bucket(bucket)
                .key(key)
                .uploadId(id)
                .multipartUpload(all -> all.parts(
                        CompletedPart.builder().partNumber(1).eTag(tag).build())));
    }

    S3Client client() {
        return client;
    }

    /** Sends a request for the bucket and key of a path. */
    private static <T> T send(String path, BiFunction<String, String, T> request)
            throws IOException, RejectedException {
        String[] names = path.substring(BUCKETS.length()).split("/", 2);
        try {
            return request.apply(names[0], names.length > 1 ? names[1] : "");
        } catch (SdkServiceException e) {
            throw rejection(e);
        }
    }

    @Override
    public void write(String path, byte[] content) throws Exception {
        send(
                path,
                (bucket, key) ->
                        client.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromBytes(content)));
    }

    @Override
    public byte[] read(String path) throws Exception {
        return send(
                path,
                (bucket, key) -> client.getObjectAsBytes(
                                request -> request.bucket(bucket).key(key))
                        .asByteArray());
    }

    @Override
    public Map<String, Long> list(String directory) throws Exception {
        return send(directory, (bucket, key) -> {
            String prefix = key.isEmpty() ? "" : key + "/";
            ListObjectsV2Response listing = client.listObjectsV2(
                    request -> request.bucket(bucket).prefix(prefix).delimiter("/"));
            Map<String, Long> sizes = new TreeMap<>();
            listing.contents().forEach(object -> sizes.put(object.key().substring(prefix.length()), object.size()));
            listing.commonPrefixes()
                    .forEach(folder -> sizes.put(
                            folder.prefix()
                                    .substring(prefix.length(), folder.prefix().length() - 1),
                            DIRECTORY));
            // The directory's own marker.
            sizes.remove("");
            return sizes;
        });
    }

    @Override
    public void delete(String path) throws Exception {
        run(Operation.DELETE, path, "");
    }

    @Override
    public void rename(String from, String to) throws Exception {
        run(Operation.MOVE_OVER, from, to);
    }

    @Override
    public void copy(String from, String to) throws Exception {
        run(Operation.COPY_OVER, from, to);
    }

    @Override
    public void close() {
        client.close();
    }

    /** Returns the first keys with a prefix after the given one. */
    List<String> keys(String bucket, String prefix, String after) {
        return client
                .listObjectsV2(request -> request.bucket(bucket).prefix(prefix).startAfter(after))
                .contents()
                .stream()
                .map(object -> object.key())
                .toList();
    }
}
