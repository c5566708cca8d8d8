package dev.kelpfs.s3.signature;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.Identities.KeyHolder;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.protocol.HeaderNames;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.UriEncoding;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Authenticates requests by their signatures. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Signatures.
 */
public final class Authenticator {
    private static final Duration MAX_SKEW = Duration.ofMinutes(15);
    private static final String CONTENT_HASH = "x-amz-content-sha256";
    private static final String SESSION_TOKEN = "x-amz-security-token";
    private static final String STREAMING = "STREAMING-";
    private static final String UNSIGNED = "UNSIGNED-PAYLOAD";
    private static final Pattern KEY_ID = Pattern.compile("(?:^AWS |Credential=)([^/:,]+)");

    private final KeyHolders holders;
    private final InstantSource clock;
    private final SignedTargets targets;
    private final SigningKeys keys = new SigningKeys();

    /**
     * Creates an authenticator.
     *
     * @param holders looks up access keys; called for every request
     * @param targets the hosts and paths that clients may have signed
     */
    public Authenticator(KeyHolders holders, InstantSource clock, SignedTargets targets) {
        this.targets = targets;
        this.holders = holders;
        this.clock = clock;
    }

    /**
     * Authenticates an S3 request.
     *
     * @param address the request's target, whose bucket may come from the host name
     * @param isOpen whether unsigned requests are also served. If so, a request signed with an unknown key is treated
     *     as unsigned, because many clients cannot send unsigned requests and are configured with dummy keys.
     * @throws dev.kelpfs.s3.protocol.S3Exception if the signature is incomplete, expired or invalid
     */
    public Sender authenticate(Request request, ObjectAddress address, QueryParameters parameters, boolean isOpen) {
        requireOneSignature(request, parameters);
        String declared = request.header(CONTENT_HASH).orElse("");
        if (isOpen && !isKnown(request, parameters)) {
            return new Sender(Optional.empty(), payload(declared, Optional.empty()));
        }
        Optional<V4Signature> signature = V4Signature.of(request, parameters);
        if (signature.isEmpty()) {
            Optional<Identity> sender =
                    V2Signature.of(request, parameters).map(v2 -> signer(v2, request, address, parameters));
            boolean isUnknown = sender.isEmpty()
                    && !request.header("authorization").orElse("").isBlank();
            if (isUnknown) throw S3Error.INVALID_ARGUMENT.failure("Unsupported Authorization Type");
            return new Sender(sender, payload(declared, Optional.empty()));
        }
        V4Signature signed = signature.get();
        signed.requireS3();
        requireTime(signed);
        KeyHolder holder = holders.find(signed.scope().accessKeyId(), sessionToken(request, parameters));
        String hash = payloadHash(request, parameters, signed);
        byte[] key = verify(request, parameters, signed, holder, hash);
        Optional<ChunkSignatures> chunks = hash.startsWith(STREAMING)
                ? Optional.of(
                        new ChunkSignatures(key, signed.time(), signed.scope().text(), signed.signature()))
                : Optional.empty();
        return new Sender(Optional.of(holder.identity()), payload(hash, chunks));
    }

    /**
     * Authenticates a call to a non-S3 service such as IAM, whose signature always covers the whole body.
     *
     * @param body the request body
     * @param isOpen see {@link #authenticate(Request, ObjectAddress, QueryParameters, boolean)}
     */
    public ServiceSender authenticate(Request request, QueryParameters parameters, byte[] body, boolean isOpen) {
        requireOneSignature(request, parameters);
        boolean isUnknown = isOpen && !isKnown(request, parameters);
        Optional<V4Signature> signature = V4Signature.of(request, parameters);
        if (signature.isEmpty()) {
            boolean isOther = !request.header("authorization").orElse("").isBlank();
            if (isOther) throw S3Error.INVALID_ARGUMENT.failure("Unsupported Authorization Type");
            return new ServiceSender("", Optional.empty(), "", "");
        }
        V4Signature signed = signature.get();
        if (isUnknown) return new ServiceSender(signed.scope().service(), Optional.empty(), "", "");
        requireTime(signed);
        String token = sessionToken(request, parameters);
        KeyHolder holder = holders.find(signed.scope().accessKeyId(), token);
        String hash = Hmac.sha256Hex(new String(body, StandardCharsets.ISO_8859_1));
        verify(request, parameters, signed, holder, hash);
        return new ServiceSender(
                signed.scope().service(),
                Optional.of(holder.identity()),
                signed.scope().accessKeyId(),
                token);
    }

    private boolean isKnown(Request request, QueryParameters parameters) {
        return holders.isKnown(accessKeyId(request, parameters), sessionToken(request, parameters));
    }

    private static String sessionToken(Request request, QueryParameters parameters) {
        return request.header(SESSION_TOKEN)
                .or(() -> parameters.first("X-Amz-Security-Token"))
                .or(() -> parameters.first(SESSION_TOKEN))
                .orElse("");
    }

    /**
     * Verifies a signature.
     *
     * @param hash the payload hash or its placeholder
     * @return the signing key
     */
    private byte[] verify(
            Request request, QueryParameters parameters, V4Signature signed, KeyHolder holder, String hash) {
        signed.requireMatchingDate();
        requireSignedHeaders(request, signed);
        byte[] key = keys.of(signed.scope(), holder.key().secret());
        CanonicalRequest canonical = new CanonicalRequest(
                request, CanonicalQuery.of(request.rawQuery(), parameters), signed.headers(), hash);
        BiPredicate<String, String> isSigned = isSigned(canonical, signed, key);
        // For all services but S3, clients encode the path a second time.
        boolean isValid = targets.match(request, isSigned)
                || (!signed.scope().service().equals("s3")
                        && targets.match(request, (host, path) -> isSigned.test(host, UriEncoding.encode(path, true))));
        if (!isValid
                && parameters.names().stream()
                        .anyMatch(name -> parameters.all(name).size() > 1)) {
            CanonicalRequest inOrder =
                    new CanonicalRequest(request, CanonicalQuery.withValuesInOrder(parameters), signed.headers(), hash);
            isValid = targets.match(request, isSigned(inOrder, signed, key));
        }
        if (!isValid) {
            String text = canonical.text(
                    UriEncoding.encode(request.path(), true),
                    request.header("host").orElse(""));
            // Include the computed values so that client developers can debug the mismatch.
            throw S3Error.SIGNATURE_DOES_NOT_MATCH
                    .failure()
                    .with("AWSAccessKeyId", signed.scope().accessKeyId())
                    .with("StringToSign", signed.stringToSign(text))
                    .with("SignatureProvided", signed.signature())
                    .with("CanonicalRequest", text);
        }
        holders.recordUse(holder);
        return key;
    }

    /** Returns a predicate that tests whether the signature matches a host and path. */
    private static BiPredicate<String, String> isSigned(CanonicalRequest canonical, V4Signature signed, byte[] key) {
        return (host, path) -> {
            String text = canonical.text(path, host);
            if (Hmac.isSame(Hmac.hex(key, signed.stringToSign(text)), signed.signature())) return true;
            // Some clients sign header text as UTF-8 but send it as Latin-1.
            String inUtf8 = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            return !inUtf8.equals(text) && Hmac.isSame(Hmac.hex(key, signed.stringToSign(inUtf8)), signed.signature());
        };
    }

    /** Rejects a request with two signatures, which would be ambiguous. */
    private static void requireOneSignature(Request request, QueryParameters parameters) {
        boolean isInUrl = parameters.has("X-Amz-Algorithm") || parameters.has("Signature");
        if (!isInUrl || request.header("authorization").orElse("").isBlank()) return;
        throw S3Error.INVALID_ARGUMENT.failure(
                "Only one auth mechanism allowed; only the X-Amz-Algorithm query parameter, "
                        + "Signature query string parameter or the Authorization header should be specified");
    }

    /** Returns the access key ID from any form of signature, or an empty string if there is none. */
    private static String accessKeyId(Request request, QueryParameters parameters) {
        String inUrl = parameters.text("AWSAccessKeyId")
                + parameters.text("X-Amz-Credential").split("/", 2)[0];
        if (!inUrl.isEmpty()) return inUrl;
        Matcher inHeader = KEY_ID.matcher(request.header("authorization").orElse(""));
        return inHeader.find() ? inHeader.group(1) : "";
    }

    private Identity signer(V2Signature signed, Request request, ObjectAddress address, QueryParameters parameters) {
        Instant now = clock.instant();
        if (signed.isInUrl() && !now.isBefore(signed.time())) throw expired(signed.time(), now);
        if (!signed.isInUrl()) requireWithinSkew(signed.time(), now);
        KeyHolder holder = holders.find(signed.accessKeyId(), sessionToken(request, parameters));
        if (!signed.matches(holder.key().secret(), request, address, parameters))
            throw S3Error.SIGNATURE_DOES_NOT_MATCH.failure();
        holders.recordUse(holder);
        return holder.identity();
    }

    private static void requireWithinSkew(Instant signedAt, Instant now) {
        if (Duration.between(signedAt, now).abs().compareTo(MAX_SKEW) <= 0) return;
        throw S3Error.REQUEST_TIME_TOO_SKEWED
                .failure("request signed at " + signedAt + " but received at " + now + "; synchronize the clocks")
                .with("RequestTime", signedAt)
                .with("ServerTime", now)
                .with("MaxAllowedSkewMilliseconds", MAX_SKEW.toMillis());
    }

    private static S3Exception expired(Instant end, Instant now) {
        return S3Error.ACCESS_DENIED
                .failure("Request has expired")
                .with("Expires", end)
                .with("ServerTime", now);
    }

    private void requireTime(V4Signature signed) {
        Instant now = clock.instant();
        Instant signedAt = signed.instant();
        if (signed.validity().isEmpty()) {
            requireWithinSkew(signedAt, now);
        } else if (signedAt.isAfter(now.plus(MAX_SKEW))) {
            throw S3Error.ACCESS_DENIED.failure("Request is not valid yet");
        } else if (!now.isBefore(signedAt.plus(signed.validity().get()))) {
            throw expired(signedAt.plus(signed.validity().get()), now);
        }
    }

    /**
     * Requires all headers that affect the request to be signed, so that an attacker cannot add one to a signed request
     * or presigned URL.
     */
    private static void requireSignedHeaders(Request request, V4Signature signed) {
        if (!signed.headers().contains("host")) throw S3Error.ACCESS_DENIED.failure("the host header must be signed");
        if (!HeaderNames.anyStartsWith(request.headers(), "x-amz-")) return;
        for (String name : request.headers().names()) {
            String lower = name.toLowerCase(Locale.ROOT);
            if (!lower.startsWith("x-amz-")
                    || lower.equals(CONTENT_HASH)
                    || signed.headers().contains(lower)) continue;
            throw S3Error.ACCESS_DENIED.failure(
                    "There were headers present in the request which were not signed: " + lower);
        }
    }

    private static String payloadHash(Request request, QueryParameters parameters, V4Signature signed) {
        if (signed.validity().isPresent()) {
            Optional<String> inQuery = parameters.first("X-Amz-Content-Sha256");
            if (inQuery.isPresent()) return inQuery.get();
            return signed.headers().contains(CONTENT_HASH)
                    ? request.header(CONTENT_HASH).orElse(UNSIGNED)
                    : UNSIGNED;
        }
        return request.header(CONTENT_HASH).orElseGet(() -> {
            if (request.contentLength() == 0) return Hmac.sha256Hex("");
            throw S3Error.INVALID_REQUEST.failure("Missing required header for this request: " + CONTENT_HASH);
        });
    }

    private static Payload payload(String declared, Optional<ChunkSignatures> signatures) {
        return switch (declared) {
            case "", UNSIGNED -> Payload.UNSIGNED;
            case "STREAMING-UNSIGNED-PAYLOAD-TRAILER" -> new Payload.Chunked(Optional.empty(), true);
            case "STREAMING-AWS4-HMAC-SHA256-PAYLOAD" -> new Payload.Chunked(signatures, false);
            case "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER" -> new Payload.Chunked(signatures, true);
            default -> {
                if (!declared.matches("[0-9a-fA-F]{64}")) {
                    throw S3Error.INVALID_ARGUMENT.failure(CONTENT_HASH
                            + " must be UNSIGNED-PAYLOAD, STREAMING-AWS4-HMAC-SHA256-PAYLOAD, a trailer variant, or"
                            + " 64 hex digits; got " + declared);
                }
                yield new Payload.Plain(Optional.of(declared.toLowerCase(Locale.ROOT)));
            }
        };
    }

    /**
     * The authenticated sender of a request.
     *
     * @param identity empty for an unsigned request
     * @param payload the body's encoding and signing mode
     */
    public record Sender(Optional<Identity> identity, Payload payload) {}

    /**
     * The authenticated sender of a call to a non-S3 service.
     *
     * @param service the service named in the signature; empty for an unsigned call
     * @param identity empty for an unsigned call
     * @param accessKeyId empty for an unsigned call
     * @param sessionToken empty if there is none
     */
    public record ServiceSender(String service, Optional<Identity> identity, String accessKeyId, String sessionToken) {}

    /** Looks up the owners of access keys. Thread-safe. */
    public interface KeyHolders {
        /**
         * Returns the owner of an access key.
         *
         * @param sessionToken empty for a user's key
         * @throws dev.kelpfs.s3.protocol.S3Exception InvalidAccessKeyId, InvalidToken or ExpiredToken
         */
        KeyHolder find(String accessKeyId, String sessionToken);

        /** Records that a request was signed with this key. */
        void recordUse(KeyHolder holder);

        /**
         * Returns whether this gateway currently knows an access key.
         *
         * @param sessionToken empty for a user's key
         */
        boolean isKnown(String accessKeyId, String sessionToken);
    }

    /** Caches signing keys, which are derived from secret keys and valid for one day. Thread-safe. */
    private static final class SigningKeys {
        private static final int MAX_KEYS = 10_000;

        private record Source(CredentialScope scope, String secret) {}

        private final Cache<Source, byte[]> cache = Caches.bounded(MAX_KEYS);

        byte[] of(CredentialScope scope, String secret) {
            return cache.get(new Source(scope, secret), _ -> scope.signingKey(secret));
        }
    }
}
