package dev.kelpfs.s3;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.filesystem.MemoryReads;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.RequestIds;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.s3.event.EventOrigin;
import dev.kelpfs.s3.event.EventRule;
import dev.kelpfs.s3.event.EventType;
import dev.kelpfs.s3.limit.RequestLimits;
import dev.kelpfs.s3.limit.UploadLimits;
import dev.kelpfs.s3.monitoring.Monitor;
import dev.kelpfs.s3.monitoring.RequestContext;
import dev.kelpfs.s3.object.ImportHeaders;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.EarlyResponse;
import dev.kelpfs.s3.operation.OperationTable;
import dev.kelpfs.s3.operation.Permissions;
import dev.kelpfs.s3.operation.RequestDocument;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Handler;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.operation.UnsupportedHeaders;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.setting.Authorizer;
import dev.kelpfs.s3.setting.BucketConfiguration;
import dev.kelpfs.s3.setting.CorsHandlers;
import dev.kelpfs.s3.signature.Authenticator;
import dev.kelpfs.s3.signature.Authenticator.Sender;
import dev.kelpfs.s3.signature.Payload;
import dev.kelpfs.s3.signature.PresignedHeaders;
import dev.kelpfs.s3.table.TableGateway;
import dev.kelpfs.s3.website.WebsiteRequests;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.LocalClients;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The entry point for all requests: authenticates the caller, resolves the operation, checks permissions and invokes
 * the handler. Thread-safe.
 */
final class S3Gateway implements BlockingHandler {
    static final AsciiString REQUEST_ID = AsciiString.cached("x-amz-request-id");

    private static final Identity LOCAL = Identity.administrator("admin");
    private static final Identity ANONYMOUS =
            Identity.of("anonymous", new Identity.Account("anonymous", "anonymous"), List.of());

    private static final Set<S3Operation> UPLOAD_OPERATIONS =
            Set.of(S3Operation.PUT_OBJECT, S3Operation.COPY_OBJECT, S3Operation.CREATE_MULTIPART_UPLOAD);

    private final StoredIdentities identities;
    private final AccessControl ports;
    private final Services services;
    private final Authenticator authenticator;
    private final Authorizer access;
    private final CorsHandlers cors;
    private final Map<S3Operation, S3Handler> handlers;

    /** Services that every request needs, regardless of its operation. */
    record Services(
            BucketHosts hosts,
            RequestLimits limits,
            UploadLimits uploads,
            LongRunningRequests longRequests,
            RequestIds ids,
            Monitor monitor,
            BucketAutoCreator autoCreator,
            ObjectTree objects,
            WebsiteRequests websites,
            Optional<IamCalls> iam,
            TableGateway tables) {}

    /** Hook that can auto-create a missing bucket before an administrator's upload. */
    @FunctionalInterface
    interface BucketAutoCreator {
        void createIfMissing(String bucket, Identity owner) throws IOException;
    }

    S3Gateway(
            StoredIdentities identities,
            Services services,
            Authenticator authenticator,
            Authorizer access,
            CorsHandlers cors,
            Map<S3Operation, S3Handler> handlers,
            AccessControl ports) {
        this.ports = ports;
        this.services = services;
        this.access = access;
        this.cors = cors;
        this.identities = identities;
        this.authenticator = authenticator;
        this.handlers = Map.copyOf(handlers);
        for (S3Operation operation : S3Operation.values()) {
            boolean isMissing = operation.isRequest() && !handlers.containsKey(operation);
            if (isMissing) throw new IllegalArgumentException("no handler for " + operation);
        }
    }

    @Override
    public Response handle(Request request) throws Exception {
        if (TableGateway.isS3Tables(request)) return observeTables(request, services.tables::s3Tables);
        RequestContext exchange =
                new RequestContext(request, services.ids.next().toString());
        if (!LongRunningRequests.mayRunLong(request)) return observe(request, exchange, EarlyResponse.NEVER);
        EarlyResponse early = EarlyResponse.possible();
        early.describe(head -> head.header(REQUEST_ID, exchange.id()));
        return services.longRequests.run(request, early, () -> observe(request, exchange, early));
    }

    /** Handles a request to the port of the Iceberg REST catalog. */
    Response catalog(Request request) throws Exception {
        return observeTables(request, services.tables::catalog);
    }

    /** Runs a handler without the request's caches, because a commit that has met a conflict must see the new state. */
    private Response observeTables(Request request, Function<RequestContext, Response> handler) throws Exception {
        MemoryReads.requireBlockingAllowed();
        RequestContext exchange =
                new RequestContext(request, services.ids.next().toString());
        return services.monitor
                .observe(exchange, () -> handler.apply(exchange), S3Errors::outcome)
                .header(REQUEST_ID, exchange.id());
    }

    private Response observe(Request request, RequestContext exchange, EarlyResponse early) throws Exception {
        try {
            return services.monitor
                    .observe(
                            exchange,
                            () -> services.objects
                                    .files()
                                    .current(() -> BucketCacheTree.during(() -> handle(request, exchange, early))),
                            S3Errors::outcome)
                    .header(REQUEST_ID, exchange.id());
        } catch (S3Exception e) {
            throw e.withHeader(REQUEST_ID.toString(), exchange.id());
        }
    }

    private Response handle(Request request, RequestContext exchange, EarlyResponse early) throws Exception {

        Optional<String> website = services.websites.bucket(request);
        ObjectAddress address =
                website.isPresent() ? new ObjectAddress(website.get(), "") : services.hosts.target(request);
        exchange.target(address);
        if (request.method().equals(HttpMethod.OPTIONS)) return cors.preflight(request, address.bucket());
        Map<String, String> corsHeaders = cors.headers(request, address.bucket());
        early.describe(head -> corsHeaders.forEach(head::header));
        try {
            Response response = website.isPresent()
                    ? website(request, address, exchange)
                    : respond(request, address, exchange, early);
            corsHeaders.forEach(response::header);
            return response;
        } catch (S3Exception e) {
            corsHeaders.forEach(e::withHeader);
            throw e.status() == 403 ? withRegion(e, address.bucket()) : e;
        }
    }

    /**
     * Adds the bucket's region to an error, because clients discover the region from the 403 response to an unsigned
     * request.
     */
    private S3Exception withRegion(S3Exception rejected, String bucket) throws IOException {
        services.objects
                .findBucket(bucket)
                .map(BucketConfiguration::region)
                .ifPresent(region -> rejected.withHeader("x-amz-bucket-region", region));
        return rejected;
    }

    private Response respond(Request request, ObjectAddress address, RequestContext exchange, EarlyResponse early)
            throws Exception {
        QueryParameters parameters = QueryParameters.parse(request.rawQuery());
        parameters.requireNoDuplicates();
        if (services.iam().isPresent() && IamCalls.matches(request, address)) {
            return services.iam()
                    .get()
                    .respond(request, parameters, exchange, unsignedIdentity(request), isOpen(request));
        }
        Sender sender = authenticator.authenticate(request, address, parameters, isOpen(request));
        PresignedHeaders.apply(request, parameters);
        Identity caller = sender.identity().orElseGet(() -> unsignedIdentity(request));
        S3Operation operation = OperationTable.find(request, address, parameters);
        exchange.operation(operation, sender.identity());
        services.limits.enter(request, operation.action(), address.bucket());
        // No extra cost: the bucket entry is cached for the permission check and the handler.
        exchange.settings(services.objects.findBucket(address.bucket()));
        UnsupportedHeaders.reject(request);
        boolean isAnonymous = sender.identity().isEmpty() && caller != LOCAL;
        if (isAnonymous && parameters.names().stream().anyMatch(name -> name.startsWith("response-"))) {
            throw S3Error.INVALID_REQUEST.failure(
                    "Request specific response headers cannot be used for anonymous GET requests.");
        }
        RequestDocument body = new RequestDocument(request, sender.payload(), operation);
        Permissions permissions = new RecordingPermissions(
                access.of(request, parameters, body, caller, isAnonymous), caller, isAnonymous, exchange::denialReason);
        boolean mayCreateBucket = UPLOAD_OPERATIONS.contains(operation)
                && caller.isAdministrator()
                && permissions.allow(S3Operation.CREATE_BUCKET, address.bucket(), "");
        if (mayCreateBucket) services.autoCreator.createIfMissing(address.bucket(), caller);
        if (operation == S3Operation.DELETE_OBJECTS) permissions = auditDeletions(permissions, exchange);
        // Batch deletes check permissions per key, and POST uploads check those of the form's signer.
        if (operation != S3Operation.DELETE_OBJECTS && operation != S3Operation.POST_OBJECT) {
            S3Operation effective = operation.ofVersion(parameters.text("versionId"));
            permissions.require(effective, request.headers(), address.bucket(), address.key());
        }
        S3Call call = new S3Call(
                request, address, parameters, caller, isAnonymous, permissions, sender.payload(), body, early);
        S3Handler handler = requireNonNull(handlers.get(operation));
        boolean isImport = ImportHeaders.isImport(call);
        if (isImport) ImportHeaders.authorize(call, operation);
        Optional<EventOrigin> origin = origin(exchange, operation, caller);
        try {
            Response response = services.uploads.admit(
                    request,
                    () -> origin.isPresent() ? origin.get().during(() -> handler.handle(call)) : handler.handle(call));
            return isImport ? ImportHeaders.acknowledge(response) : response;
        } catch (ObjectException e) {
            throw S3Errors.of(e);
        }
    }

    /** Responds to a website request. It is anonymous even if it is signed or comes from a local client. */
    private Response website(Request request, ObjectAddress bucket, RequestContext exchange) throws Exception {
        S3Operation operation = S3Operation.GET_OBJECT;
        exchange.operation(operation, Optional.empty());
        services.limits.enter(request, operation.action(), bucket.bucket());
        exchange.settings(services.objects.findBucket(bucket.bucket()));
        Identity caller = identities.get().anonymous().orElse(ANONYMOUS);
        QueryParameters none = QueryParameters.parse("");
        RequestDocument body = new RequestDocument(request, Payload.UNSIGNED, operation);
        Permissions permissions = access.of(request, none, body, caller, true);
        return services.websites.respond(request, address -> {
            exchange.target(address);
            permissions.require(operation, request.headers(), address.bucket(), address.key());
            try {
                return requireNonNull(handlers.get(operation))
                        .handle(new S3Call(
                                request,
                                address,
                                none,
                                caller,
                                true,
                                permissions,
                                Payload.UNSIGNED,
                                body,
                                EarlyResponse.NEVER));
            } catch (ObjectException e) {
                throw S3Errors.of(e);
            }
        });
    }

    /**
     * Returns the event origin to attach to the objects that a request changes, or empty if the bucket has no event
     * notifications.
     */
    private static Optional<EventOrigin> origin(RequestContext exchange, S3Operation operation, Identity caller) {
        boolean hasNotifications = exchange.settings()
                .filter(bucket -> bucket.containsExtended(EventRule.ATTRIBUTE))
                .isPresent();
        Optional<EventType> type = hasNotifications ? EventOrigin.typeOf(operation) : Optional.empty();
        return type.map(
                found -> new EventOrigin(found, exchange.id(), BucketHosts.client(exchange.request()), caller.name()));
    }

    /** Wraps the permissions so that each key authorized in a batch delete is recorded for the audit log. */
    private static Permissions auditDeletions(Permissions permissions, RequestContext exchange) {
        return (operation, bucket, key) -> {
            boolean isAllowed = permissions.allow(operation, bucket, key);
            if (isAllowed) exchange.deletion(key);
            return isAllowed;
        };
    }

    private Identity unsignedIdentity(Request request) {
        return isOpen(request) ? LOCAL : identities.get().anonymous().orElse(ANONYMOUS);
    }

    private boolean isOpen(Request request) {
        return isOpen(identities, ports, request);
    }

    /** Returns whether a request needs no credentials. */
    static boolean isOpen(StoredIdentities identities, AccessControl ports, Request request) {
        return identities.firstKey().isPresent() && !ports.requiresToken() && LocalClients.isLocal(request);
    }
}
