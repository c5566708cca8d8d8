package dev.kelpfs.remote.clouds;

import com.google.api.client.googleapis.json.GoogleJsonResponseException;
import com.google.api.client.http.AbstractInputStreamContent;
import com.google.api.client.http.HttpBackOffIOExceptionHandler;
import com.google.api.client.http.HttpBackOffUnsuccessfulResponseHandler;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpRequestInitializer;
import com.google.api.client.http.HttpResponseException;
import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.HttpUnsuccessfulResponseHandler;
import com.google.api.client.http.javanet.NetHttpTransport;
import com.google.api.client.json.gson.GsonFactory;
import com.google.api.client.util.ExponentialBackOff;
import com.google.api.services.storage.Storage;
import com.google.api.services.storage.StorageScopes;
import com.google.api.services.storage.model.Bucket;
import com.google.api.services.storage.model.Buckets;
import com.google.api.services.storage.model.Objects;
import com.google.api.services.storage.model.RewriteResponse;
import com.google.api.services.storage.model.StorageObject;
import com.google.auth.http.HttpCredentialsAdapter;
import com.google.auth.oauth2.GoogleCredentials;
import com.google.auth.oauth2.ServiceAccountCredentials;
import com.google.auth.oauth2.UserCredentials;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.StorageUnavailableException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Remote storage backed by Google Cloud Storage. */
final class GoogleStorage implements RemoteStorage {
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int READ_TIMEOUT_MILLIS = 60_000;
    /** Total time limit for a request, including retries. */
    private static final int MAX_ELAPSED_MILLIS = 30_000;
    /** Upload chunk size. Each upload buffers one chunk in memory so that it can be retried. */
    private static final int PIECE_BYTES = 8 << 20;

    private static final int PAGE = 1000;

    private final Storage client;
    private final String project;

    private GoogleStorage(Storage client, String project) {
        this.client = client;
        this.project = project;
    }

    /**
     * Opens the storage.
     *
     * @param credentials the JSON credentials of a service account or user; empty for anonymous requests
     * @param project the project that owns the buckets; empty for the service account's project
     * @param endpoint empty for Google's default endpoint
     * @param endpoints restricts where a service account may request tokens
     * @throws IOException if the credentials are unusable
     */
    static GoogleStorage open(String credentials, String project, String endpoint, EndpointPolicy endpoints)
            throws IOException {
        Optional<GoogleCredentials> login =
                credentials.isEmpty() ? Optional.empty() : Optional.of(login(credentials, endpoints));
        Storage.Builder client = new Storage.Builder(
                        new NetHttpTransport(), GsonFactory.getDefaultInstance(), requests(login))
                .setApplicationName("Kelp");
        if (!endpoint.isEmpty()) client.setRootUrl(endpoint.endsWith("/") ? endpoint : endpoint + "/");
        boolean isKnown = project.isEmpty() && login.isPresent() && login.get() instanceof ServiceAccountCredentials;
        String accountProject = isKnown ? ((ServiceAccountCredentials) login.get()).getProjectId() : null;
        return new GoogleStorage(client.build(), accountProject == null ? project : accountProject);
    }

    /**
     * Loads service account or user credentials. Other credential types are rejected because they can make the server
     * read arbitrary URLs and files.
     */
    private static GoogleCredentials login(String credentials, EndpointPolicy endpoints) throws IOException {
        // Check the endpoint on every token request, because DNS results can change at any time and a response can
        // redirect to another host.
        HttpTransport tokens = new NetHttpTransport.Builder()
                .setConnectionFactory(url -> {
                    endpoints.check(URI.create(url.toString()));
                    return (HttpURLConnection) url.openConnection();
                })
                .build();
        GoogleCredentials login = GoogleCredentials.fromStream(
                new ByteArrayInputStream(credentials.getBytes(StandardCharsets.UTF_8)), () -> tokens);
        if (login instanceof ServiceAccountCredentials account) endpoints.check(account.getTokenServerUri());
        else if (!(login instanceof UserCredentials))
            throw new IOException("credentials must be for a service account or a user");
        return login.createScoped(StorageScopes.DEVSTORAGE_FULL_CONTROL);
    }

    private static HttpRequestInitializer requests(Optional<GoogleCredentials> credentials) {
        if (credentials.isEmpty()) return request -> configureRetries(request, (_, _, _) -> false);
        HttpCredentialsAdapter login = new HttpCredentialsAdapter(credentials.get());
        return request -> {
            login.initialize(request);
            configureRetries(request, login);
        };
    }

    private static void configureRetries(HttpRequest request, HttpUnsuccessfulResponseHandler login) {
        HttpUnsuccessfulResponseHandler busy = new HttpBackOffUnsuccessfulResponseHandler(backoff())
                .setBackOffRequired(response ->
                        response.getStatusCode() >= SERVER_ERROR || response.getStatusCode() == TOO_MANY_REQUESTS);
        request.setConnectTimeout(CONNECT_TIMEOUT_MILLIS)
                .setReadTimeout(READ_TIMEOUT_MILLIS)
                .setIOExceptionHandler(new HttpBackOffIOExceptionHandler(backoff()))
                .setUnsuccessfulResponseHandler(
                        (sent, response, canRetry) -> login.handleResponse(sent, response, canRetry)
                                || busy.handleResponse(sent, response, canRetry));
    }

    private static ExponentialBackOff backoff() {
        return new ExponentialBackOff.Builder()
                .setMaxElapsedTimeMillis(MAX_ELAPSED_MILLIS)
                .build();
    }

    /** A request that may fail. */
    private interface Request<T> {
        T send() throws IOException;
    }

    private static <T> T call(String operation, Request<T> request) throws IOException {
        try {
            return request.send();
        } catch (HttpResponseException e) {
            boolean hasReason = e instanceof GoogleJsonResponseException json && json.getDetails() != null;
            String reason =
                    hasReason ? ((GoogleJsonResponseException) e).getDetails().getMessage() : e.getStatusMessage();
            String message = operation + " failed: " + e.getStatusCode() + " " + reason;
            boolean isRejection = e.getStatusCode() < SERVER_ERROR && e.getStatusCode() != TOO_MANY_REQUESTS;
            throw affectsAllObjects(e.getStatusCode())
                    ? new StorageUnavailableException(message, e, isRejection)
                    : new IOException(message, e);
        } catch (ContentException e) {
            throw new IOException(operation + " failed: " + e.getMessage(), e);
        } catch (IOException e) {
            // The connection or authentication failed.
            throw new StorageUnavailableException(operation + " failed: " + e.getMessage(), e);
        }
    }

    /** Thrown when the content to upload cannot be read. */
    private static final class ContentException extends IOException {
        private static final long serialVersionUID = 1L;

        ContentException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private static boolean affectsAllObjects(int status) {
        return status >= SERVER_ERROR || status == UNAUTHORIZED || status == FORBIDDEN || status == TOO_MANY_REQUESTS;
    }

    private static boolean isResponse(IOException failure, int status) {
        return failure.getCause() instanceof HttpResponseException rejected && rejected.getStatusCode() == status;
    }

    private static String name(String bucket, String key) {
        return "object " + key + " in bucket " + bucket;
    }

    @Override
    public List<String> buckets() throws IOException {
        List<String> names = new ArrayList<>();
        String next = null;
        do {
            String token = next;
            Buckets page = call(
                    "bucket listing",
                    () -> client.buckets().list(project).setPageToken(token).execute());
            if (page.getItems() != null) page.getItems().forEach(bucket -> names.add(bucket.getName()));
            next = page.getNextPageToken();
        } while (next != null);
        return names;
    }

    @Override
    public void createBucket(String name) throws IOException {
        try {
            call(
                    "creation of bucket " + name,
                    () -> client.buckets()
                            .insert(project, new Bucket().setName(name))
                            .execute());
        } catch (IOException e) {
            // Bucket names are globally unique, so the existing bucket may belong to another account.
            if (!isResponse(e, CONFLICT) || !buckets().contains(name)) throw e;
        }
    }

    @Override
    public boolean isEmpty(String bucket) throws IOException {
        return call(
                        "listing of bucket " + bucket,
                        () -> client.objects()
                                .list(bucket)
                                .setMaxResults(1L)
                                .execute()
                                .getItems())
                == null;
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
            Objects page = call(
                    "listing of bucket " + bucket,
                    () -> client.objects()
                            .list(bucket)
                            .setPrefix(prefix)
                            .setDelimiter(delimiter)
                            .setMaxResults((long) PAGE)
                            .setPageToken(token)
                            .execute());
            if (page.getItems() != null) {
                for (StorageObject item : page.getItems()) visitor.visit(object(item));
            }
            if (page.getPrefixes() != null) {
                for (String common : page.getPrefixes()) prefixes.visit(common);
            }
            next = page.getNextPageToken();
        } while (next != null);
    }

    private static RemoteObject object(StorageObject item) {
        return new RemoteObject(
                item.getName(), item.getSize().longValue(), item.getUpdated().getValue() / 1000, item.getEtag());
    }

    private Optional<StorageObject> lookup(String bucket, String key) throws IOException {
        try {
            return Optional.of(call(
                    "lookup of " + name(bucket, key),
                    () -> client.objects().get(bucket, key).execute()));
        } catch (IOException e) {
            if (isResponse(e, NOT_FOUND)) return Optional.empty();
            throw e;
        }
    }

    @Override
    public Optional<RemoteObject> find(String bucket, String key) throws IOException {
        return lookup(bucket, key).map(GoogleStorage::object);
    }

    /**
     * Opens a byte range. The object is looked up first, because GCS conditional reads use the generation number rather
     * than the ETag.
     */
    @Override
    public InputStream open(String bucket, String key, String etag, long offset, long length) throws IOException {
        StorageObject now = lookup(bucket, key).orElseThrow(() -> new IOException(name(bucket, key) + " was deleted"));
        if (!etag.isEmpty() && !etag.equals(now.getEtag())) throw new IOException(name(bucket, key) + " was replaced");
        return call("read of " + name(bucket, key), () -> {
            Storage.Objects.Get get = client.objects().get(bucket, key).setGeneration(now.getGeneration());
            get.getRequestHeaders().setRange("bytes=" + offset + "-" + (offset + length - 1));
            return get.executeMediaAsInputStream();
        });
    }

    @Override
    public RemoteObject put(String bucket, String key, Content content, long bytes, String mime) throws IOException {
        return object(call("upload of " + name(bucket, key), () -> {
            Upload upload = new Upload(content, bytes, mime.isEmpty() ? "application/octet-stream" : mime);
            Storage.Objects.Insert insert = client.objects().insert(bucket, new StorageObject().setName(key), upload);
            insert.getMediaHttpUploader().setChunkSize(PIECE_BYTES).setDirectUploadEnabled(bytes <= PIECE_BYTES);
            return insert.execute();
        }));
    }

    private static final class Upload extends AbstractInputStreamContent {
        private final Content content;
        private final long bytes;

        Upload(Content content, long bytes, String type) {
            super(type);
            this.content = content;
            this.bytes = bytes;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            try {
                return bytes == 0 ? InputStream.nullInputStream() : content.open(0, bytes);
            } catch (IOException e) {
                throw new ContentException(e);
            }
        }

        @Override
        public long getLength() {
            return bytes;
        }

        @Override
        public boolean retrySupported() {
            return true;
        }
    }

    @Override
    public Optional<RemoteObject> copy(String bucket, String fromKey, String toKey) throws IOException {
        try {
            String token = null;
            while (true) {
                String next = token;
                // A large object is copied in several steps.
                RewriteResponse step = call(
                        "copy of " + name(bucket, fromKey) + " to " + toKey,
                        () -> client.objects()
                                .rewrite(bucket, fromKey, bucket, toKey, null)
                                .setRewriteToken(next)
                                .execute());
                if (step.getDone()) return Optional.of(object(step.getResource()));
                token = step.getRewriteToken();
            }
        } catch (IOException e) {
            if (isResponse(e, NOT_FOUND)) return Optional.empty();
            throw e;
        }
    }

    @Override
    public void delete(String bucket, String key) throws IOException {
        try {
            call(
                    "deletion of " + name(bucket, key),
                    () -> client.objects().delete(bucket, key).execute());
        } catch (IOException e) {
            if (!isResponse(e, NOT_FOUND)) throw e;
        }
    }

    @Override
    public void close() {
        // The JDK manages the connections.
    }
}
