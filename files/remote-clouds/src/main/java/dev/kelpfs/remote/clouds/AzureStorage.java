package dev.kelpfs.remote.clouds;

import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.core.http.policy.HttpPipelineSyncPolicy;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.identity.ManagedIdentityCredentialBuilder;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.models.BlobContainerItem;
import com.azure.storage.blob.models.BlobErrorCode;
import com.azure.storage.blob.models.BlobHttpHeaders;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobProperties;
import com.azure.storage.blob.models.BlobRange;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlobInputStreamOptions;
import com.azure.storage.blob.options.BlockBlobCommitBlockListOptions;
import com.azure.storage.blob.specialized.BlockBlobClient;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.StorageUnavailableException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Remote storage backed by Azure Blob Storage. Containers serve as buckets. */
final class AzureStorage implements RemoteStorage {
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;
    private static final int MAX_ATTEMPTS = 4;
    private static final int REQUEST_TIMEOUT_SECONDS = 60;
    private static final long INITIAL_BACKOFF_MILLIS = 200;
    private static final long MAX_BACKOFF_MILLIS = 5_000;
    private static final Duration COPY_TIMEOUT = Duration.ofHours(1);
    private static final long MIN_BLOCK_BYTES = 4 << 20;
    private static final int MAX_BLOCKS = 10_000;

    private final BlobServiceClient client;

    private AzureStorage(BlobServiceClient client) {
        this.client = client;
    }

    /**
     * Opens the storage.
     *
     * @param endpoint the URL including the account, such as {@code https://account.blob.core.windows.net}
     * @param endpoints rechecked before every request, because a host name can resolve to a different address at any
     *     time
     */
    static AzureStorage open(String endpoint, String account, String key, EndpointPolicy endpoints) {
        return open(
                new BlobServiceClientBuilder().credential(new StorageSharedKeyCredential(account, key)),
                endpoint,
                endpoints);
    }

    /**
     * Opens the storage with the Microsoft Entra ID managed identity of this machine or pod.
     *
     * @param clientId selects a user-assigned identity; empty for the system-assigned one
     */
    static AzureStorage openWithManagedIdentity(String endpoint, String clientId, EndpointPolicy endpoints) {
        ManagedIdentityCredentialBuilder identity = new ManagedIdentityCredentialBuilder().httpClient(http());
        if (!clientId.isEmpty()) identity.clientId(clientId);
        return open(new BlobServiceClientBuilder().credential(identity.build()), endpoint, endpoints);
    }

    private static HttpClient http() {
        return new JdkHttpClientBuilder()
                .connectionTimeout(Duration.ofSeconds(10))
                .build();
    }

    private static AzureStorage open(
            BlobServiceClientBuilder authenticated, String endpoint, EndpointPolicy endpoints) {
        return new AzureStorage(authenticated
                .endpoint(endpoint)
                .httpClient(http())
                .addPolicy(new HttpPipelineSyncPolicy() {
                    @Override
                    protected void beforeSendingRequest(HttpPipelineCallContext request) {
                        try {
                            endpoints.check(
                                    URI.create(request.getHttpRequest().getUrl().toString()));
                        } catch (IOException e) {
                            // Omit the cause: the Azure client would retry the request if it saw an IOException.
                            throw new IllegalStateException(e.getMessage());
                        }
                    }
                })
                .retryOptions(new RequestRetryOptions(
                        RetryPolicyType.EXPONENTIAL,
                        MAX_ATTEMPTS,
                        REQUEST_TIMEOUT_SECONDS,
                        INITIAL_BACKOFF_MILLIS,
                        MAX_BACKOFF_MILLIS,
                        null))
                .buildClient());
    }

    private static <T> T call(String operation, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (BlobStorageException e) {
            String message = operation + " failed: " + e.getStatusCode() + " " + e.getErrorCode();
            boolean isRejection = e.getStatusCode() < SERVER_ERROR && e.getStatusCode() != TOO_MANY_REQUESTS;
            throw affectsAllObjects(e)
                    ? new StorageUnavailableException(message, e, isRejection)
                    : new IOException(message, e);
        } catch (RuntimeException e) {
            // The Azure SDK wraps connection errors in several ways, so report the root cause.
            Throwable root = e;
            while (root.getCause() != null) root = root.getCause();
            throw new StorageUnavailableException(operation + " failed: " + root, e);
        }
    }

    private static boolean affectsAllObjects(BlobStorageException rejected) {
        int status = rejected.getStatusCode();
        return status >= SERVER_ERROR
                || status == FORBIDDEN
                || status == TOO_MANY_REQUESTS
                || BlobErrorCode.CONTAINER_NOT_FOUND.equals(rejected.getErrorCode());
    }

    private static boolean isMissing(IOException failure) {
        return failure.getCause() instanceof BlobStorageException rejected && rejected.getStatusCode() == NOT_FOUND;
    }

    private BlobContainerClient container(String name) {
        return client.getBlobContainerClient(name);
    }

    private BlobClient blob(String container, String key) {
        return container(container).getBlobClient(key);
    }

    private static String name(String container, String key) {
        return "blob " + key + " in container " + container;
    }

    @Override
    public List<String> buckets() throws IOException {
        return call(
                "container listing",
                () -> client.listBlobContainers().stream()
                        .map(BlobContainerItem::getName)
                        .toList());
    }

    @Override
    public void createBucket(String name) throws IOException {
        call("creation of container " + name, () -> container(name).createIfNotExists());
    }

    @Override
    public boolean isEmpty(String bucket) throws IOException {
        return call(
                "listing of container " + bucket,
                () -> container(bucket).listBlobs(new ListBlobsOptions().setMaxResultsPerPage(1), null).stream()
                        .findFirst()
                        .isEmpty());
    }

    @Override
    public void list(String bucket, String prefix, ObjectVisitor visitor) throws IOException {
        visit(
                bucket,
                () -> container(bucket).listBlobs(new ListBlobsOptions().setPrefix(prefix), null),
                visitor,
                _ -> {});
    }

    @Override
    public void listLevel(String bucket, String prefix, ObjectVisitor objects, PrefixVisitor prefixes)
            throws IOException {
        visit(bucket, () -> container(bucket).listBlobsByHierarchy(prefix), objects, prefixes);
    }

    private static void visit(
            String bucket, Supplier<Iterable<BlobItem>> listing, ObjectVisitor visitor, PrefixVisitor prefixes)
            throws IOException {
        var pages = call("listing of container " + bucket, () -> listing.get().iterator());
        while (call("listing of container " + bucket, pages::hasNext)) {
            BlobItem item = pages.next();
            if (Boolean.TRUE.equals(item.isPrefix())) {
                prefixes.visit(item.getName());
                continue;
            }
            visitor.visit(new RemoteObject(
                    item.getName(),
                    item.getProperties().getContentLength(),
                    item.getProperties().getLastModified().toEpochSecond(),
                    unquoted(item.getProperties().getETag())));
        }
    }

    private static String unquoted(String etag) {
        return etag == null ? "" : etag.replace("\"", "");
    }

    @Override
    public Optional<RemoteObject> find(String bucket, String key) throws IOException {
        try {
            BlobProperties found = call(
                    "lookup of " + name(bucket, key), () -> blob(bucket, key).getProperties());
            return Optional.of(new RemoteObject(
                    key, found.getBlobSize(), found.getLastModified().toEpochSecond(), unquoted(found.getETag())));
        } catch (IOException e) {
            if (isMissing(e)) return Optional.empty();
            throw e;
        }
    }

    @Override
    public InputStream open(String bucket, String key, String etag, long offset, long length) throws IOException {
        BlobRequestConditions ifUnchanged =
                new BlobRequestConditions().setIfMatch(etag.isEmpty() ? null : "\"" + etag + "\"");
        return call(
                "read of " + name(bucket, key),
                () -> blob(bucket, key)
                        .openInputStream(new BlobInputStreamOptions()
                                .setRange(new BlobRange(offset, length))
                                .setRequestConditions(ifUnchanged)));
    }

    /**
     * Uploads the blob in blocks, buffering one block at a time so that the SDK can retry it. The blob changes only
     * once all blocks are committed.
     */
    @Override
    public RemoteObject put(String bucket, String key, Content content, long bytes, String mime) throws IOException {
        long blockBytes = MIN_BLOCK_BYTES;
        while (bytes / blockBytes >= MAX_BLOCKS) blockBytes *= 2;
        BlockBlobClient blob = blob(bucket, key).getBlockBlobClient();
        List<String> blocks = new ArrayList<>();
        for (long offset = 0; offset < bytes; offset += blockBytes) {
            String id = Base64.getEncoder()
                    .encodeToString("%08d".formatted(blocks.size()).getBytes(StandardCharsets.US_ASCII));
            BinaryData block = BinaryData.fromBytes(read(content, offset, (int) Math.min(blockBytes, bytes - offset)));
            call("upload of " + name(bucket, key), () -> {
                blob.stageBlock(id, block);
                return id;
            });
            blocks.add(id);
        }
        BlobHttpHeaders headers =
                new BlobHttpHeaders().setContentType(mime.isEmpty() ? "application/octet-stream" : mime);
        call(
                "commit of " + name(bucket, key),
                () -> blob.commitBlockListWithResponse(
                        new BlockBlobCommitBlockListOptions(blocks).setHeaders(headers), null, Context.NONE));
        return find(bucket, key).orElseThrow(() -> new IOException(name(bucket, key) + " is missing after upload"));
    }

    private static byte[] read(Content content, long offset, int length) throws IOException {
        try (InputStream in = content.open(offset, length)) {
            byte[] block = in.readNBytes(length);
            if (block.length == length) return block;
            throw new IOException(
                    "content ended after " + (offset + block.length) + " bytes, expected " + (offset + length));
        }
    }

    @Override
    public Optional<RemoteObject> copy(String bucket, String fromKey, String toKey) throws IOException {
        try {
            call(
                    "copy of " + name(bucket, fromKey) + " to " + toKey,
                    () -> blob(bucket, toKey)
                            .beginCopy(blob(bucket, fromKey).getBlobUrl(), null)
                            .waitForCompletion(COPY_TIMEOUT));
            return find(bucket, toKey);
        } catch (IOException e) {
            if (isMissing(e)) return Optional.empty();
            throw e;
        }
    }

    @Override
    public void delete(String bucket, String key) throws IOException {
        call("deletion of " + name(bucket, key), () -> blob(bucket, key).deleteIfExists());
    }

    @Override
    public void close() {
        // The JDK HTTP client shuts down once it is unreferenced.
    }
}
