package dev.kelpfs.iceberg.access;

import dev.kelpfs.core.Hashes;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.CallerKeys;
import dev.kelpfs.identity.Identities.KeyHolder;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.identity.stored.StoredIdentities.SignedSession;
import dev.kelpfs.s3.monitoring.RequestContext;
import dev.kelpfs.s3.operation.RequestDocument;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.signature.Authenticator.ServiceSender;
import dev.kelpfs.s3.signature.Payload;
import dev.kelpfs.s3.table.TableContext;
import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.wire.kelp.IamSession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;

/**
 * Authenticates requests by their signature or OAuth2 token, and issues such tokens. A token is a session token followed
 * by a proof of two secrets: the session's and that of the access key that requested it. So every gateway accepts it, and
 * it ends when that key is deleted or gets another secret. Thread-safe.
 *
 * <p>Source: RFC 6749, section 4.4; RFC 8693.
 */
public final class Callers {
    /** The claim that tells the sessions of OAuth2 tokens, which can be renewed, from all others. */
    static final String OAUTH_CLAIM = "kelp:oauth";

    private static final String TOKEN_CALL = "iceberg:POST oauth/tokens";
    private static final String EXCHANGE = "urn:ietf:params:oauth:grant-type:token-exchange";
    private static final Set<String> SERVICES = Set.of("s3tables", "execute-api");

    private final TableContext context;
    private final StoredIdentities identities;

    public Callers(TableContext context) {
        this.context = context;
        this.identities = context.identities();
    }

    /** Returns the sender of a request. */
    public Caller authenticate(Request request, byte[] body) throws IOException {
        context.objects().files().refreshCaches();
        Optional<String> token = credentials(request, "Bearer ");
        if (token.isPresent()) return bearer(request, token.get());
        ServiceSender sender;
        try {
            sender = context.authenticator()
                    .authenticate(
                            request,
                            QueryParameters.parse(request.rawQuery()),
                            body,
                            context.isOpen().test(request));
        } catch (S3Exception e) {
            throw e.status() < 500 ? Reason.UNAUTHENTICATED.failure(e.reason()) : e;
        }
        if (sender.identity().isEmpty()) {
            return local(request)
                    .orElseThrow(() -> Reason.UNAUTHENTICATED.failure(
                            "Expected an OAuth2 token or an AWS signature, got no credentials"));
        }
        if (!SERVICES.contains(sender.service()))
            throw Reason.UNAUTHENTICATED.failure(
                    "Expected a signature for s3tables or execute-api, got " + sender.service());
        Identity identity = sender.identity().get();
        return caller(
                request,
                identity,
                identities.session(sender.sessionToken()).orElseGet(() -> session(identity, sender.accessKeyId())));
    }

    /** Handles a request for a token. */
    public Response issueToken(RequestContext exchange, byte[] body) throws IOException {
        Request request = exchange.request();
        exchange.call(TOKEN_CALL, Optional.empty());
        context.objects().files().refreshCaches();
        Query form = Query.parse(new String(body, StandardCharsets.UTF_8));
        String grant = form.first("grant_type").orElse("");
        if (!grant.equals("client_credentials") && !grant.equals(EXCHANGE))
            return error(
                    exchange,
                    400,
                    "unsupported_grant_type",
                    "Expected client_credentials or " + EXCHANGE + ", got " + grant);
        Caller caller;
        try {
            boolean hasKey =
                    !grant.equals(EXCHANGE) || credentials(request, "Basic ").isPresent();
            caller = hasKey
                    ? client(request, form)
                    : bearer(request, form.first("subject_token").orElse(""));
        } catch (TableException e) {
            return error(exchange, 401, "invalid_client", String.valueOf(e.getMessage()));
        }
        exchange.call(TOKEN_CALL, Optional.of(caller.identity()));
        long now = context.clock().instant().getEpochSecond();
        long seconds = context.settings().credentialLifetime().toSeconds();
        SignedSession signed = identities.sign(caller.session().toBuilder()
                .putClaims(OAUTH_CLAIM, "true")
                .setIssued(issued(caller.session(), now))
                .setExpires(now + seconds));
        Optional<String> proof = proof(caller.session(), signed.key());
        if (proof.isEmpty()) return error(exchange, 401, "invalid_client", "The access key has been deleted");
        return Response.json(
                        200,
                        JsonObject.of(json -> json.put("access_token", signed.token() + "." + proof.get())
                                .put("token_type", "bearer")
                                .put("issued_token_type", "urn:ietf:params:oauth:token-type:access_token")
                                .put("expires_in", seconds)))
                .header("Cache-Control", "no-store");
    }

    /**
     * Returns the issue time, in epoch seconds, of a session derived from another. It is inherited, so that renewal does not
     * escape a policy that revokes sessions by {@code aws:TokenIssueTime}.
     */
    static long issued(IamSession parent, long now) {
        return parent.getIssued() == 0 ? now : parent.getIssued();
    }

    private static Response error(RequestContext exchange, int status, String code, String description) {
        exchange.rejected(code);
        return Response.json(
                status, JsonObject.of(json -> json.put("error", code).put("error_description", description)));
    }

    private Caller client(Request request, Query form) {
        String[] basic =
                credentials(request, "Basic ").map(Callers::decode).orElse("").split(":", 2);
        boolean isBasic = basic.length == 2;
        String id = isBasic ? basic[0] : form.first("client_id").orElse("");
        String secret = isBasic ? basic[1] : form.first("client_secret").orElse("");
        // The RFC requires form encoding within the header, which most clients omit.
        String decoded = isBasic ? PercentCoding.decodeQueryPart(secret).orElse(secret) : secret;
        Optional<KeyHolder> holder = holder(id, "");
        return (holder.isEmpty() ? local(request) : Optional.<Caller>empty())
                .or(() -> holder.filter(found -> isSame(found.key().secret(), secret)
                                || isSame(found.key().secret(), decoded))
                        .map(found -> {
                            identities.keyUsage().recordUse(id);
                            return caller(request, found.identity(), session(found.identity(), id));
                        }))
                .orElseThrow(() -> Reason.UNAUTHENTICATED.failure(
                        "Expected an access key as client_id and its secret key as client_secret"));
    }

    private Caller bearer(Request request, String token) {
        String[] parts = token.split("\\.", 2);
        return identities
                .session(parts[0])
                .filter(session -> parts.length == 2 && session.containsClaims(OAUTH_CLAIM))
                .flatMap(session -> holder(session.getAccessKey(), parts[0])
                        .filter(holder -> proof(session, holder.key())
                                .filter(proof -> isSame(proof, parts[1]))
                                .isPresent())
                        .map(holder -> caller(request, holder.identity(), session)))
                .orElseThrow(() -> Reason.UNAUTHENTICATED.failure("The token is invalid or has expired"));
    }

    /** Returns the owner of the initial key if the request needs no credentials. */
    private Optional<Caller> local(Request request) {
        return identities
                .firstKey()
                .filter(key -> context.isOpen().test(request))
                .flatMap(key -> holder(key.id(), ""))
                .map(holder -> caller(
                        request,
                        holder.identity(),
                        session(holder.identity(), holder.key().id())));
    }

    private Optional<KeyHolder> holder(String accessKeyId, String sessionToken) {
        try {
            return Optional.of(identities.holderOf(accessKeyId, sessionToken));
        } catch (IamException e) {
            return Optional.empty();
        }
    }

    private Caller caller(Request request, Identity identity, IamSession session) {
        return new Caller(
                identity,
                session,
                key -> CallerKeys.of(identity, false, key)
                        .orElseGet(() -> context.access().values(request, key)),
                context.access()
                        .of(
                                request,
                                QueryParameters.parse(""),
                                new RequestDocument(request, Payload.UNSIGNED, S3Operation.GET_OBJECT),
                                identity,
                                false));
    }

    private static IamSession session(Identity user, String accessKeyId) {
        return IamSession.newBuilder()
                .setName("iceberg-catalog")
                .setUser(user.name())
                .setUserKey(accessKeyId)
                .build();
    }

    /** Returns the second part of a token, or empty if the access key that requested it no longer exists. */
    private Optional<String> proof(IamSession session, AccessKey sessionKey) {
        return identities
                .get()
                .holderOf(session.getUserKey())
                .map(user -> Hashes.hmacSha256(
                        sessionKey.secret().getBytes(StandardCharsets.UTF_8),
                        user.key().secret().getBytes(StandardCharsets.UTF_8)))
                .map(Base64.getUrlEncoder().withoutPadding()::encodeToString);
    }

    private static boolean isSame(String secret, String sent) {
        return MessageDigest.isEqual(sent.getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<String> credentials(Request request, String scheme) {
        return request.header("authorization")
                .filter(header -> header.regionMatches(true, 0, scheme, 0, scheme.length()))
                .map(header -> header.substring(scheme.length()).strip());
    }

    private static String decode(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Reason.UNAUTHENTICATED.failure("The Basic credentials are not valid Base64");
        }
    }
}
