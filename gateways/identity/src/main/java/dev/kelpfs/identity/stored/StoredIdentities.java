package dev.kelpfs.identity.stored;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Caches;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.MemoryReads;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identities.KeyHolder;
import dev.kelpfs.identity.StoredIam;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.ServiceAccount;
import dev.kelpfs.wire.iam.UserTag;
import dev.kelpfs.wire.kelp.IamDetails;
import dev.kelpfs.wire.kelp.IamSession;
import dev.kelpfs.wire.kelp.IamSessionKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the current identities: those from the configuration plus those stored in the filer, which are reloaded when
 * they change. Creates an admin identity on first startup if no identities exist. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
public final class StoredIdentities implements Supplier<Identities> {
    private static final Logger LOG = LoggerFactory.getLogger(StoredIdentities.class);
    /** Tag that marks the identity created on first startup. Its value is the id of the generated key. */
    private static final String FIRST_KEY_TAG = "kelp-first-key";

    private static final String FIRST_NAME = "admin";
    private static final int MAX_CACHED_SESSIONS = 10_000;
    private static final int MAX_UNKNOWN_KEYS = 10_000;
    private static final long NEGATIVE_CACHE_SECONDS = 2;
    private static final int SIGNING_KEY_BYTES = 32;

    private final IdentityRecords records;
    private final IamFiles files;
    private final Identities configured;
    private final InstantSource clock;
    private final CredentialGenerator generator;
    private final KeyUsageTracker keyUsage;
    /**
     * Negative cache: access keys not found in the filer, with the time of the lookup. Keeps a client with a stale key
     * from triggering a lookup on every request.
     */
    private final Cache<String, Instant> unknownKeys = Caches.bounded(MAX_UNKNOWN_KEYS);

    private volatile State state = new State(
            Identities.NONE, Optional.empty(), Long.MAX_VALUE, List.of(), Caches.bounded(MAX_CACHED_SESSIONS), 0);

    /**
     * A snapshot of the loaded identities.
     *
     * @param first the key created on first startup, as long as no other identities exist
     * @param expiry when the next service account expires, in epoch seconds
     * @param signingKeys the session signing keys
     * @param sessions sessions seen since this snapshot was loaded, by token
     * @param loads the number of loads so far
     */
    private record State(
            Identities all,
            Optional<AccessKey> first,
            long expiry,
            List<IamSessionKey> signingKeys,
            Cache<String, VerifiedSession> sessions,
            long loads) {}

    /**
     * A verified session.
     *
     * @param expires the expiry time in epoch seconds
     */
    private record VerifiedSession(KeyHolder holder, long expires) {}

    private StoredIdentities(FileTree tree, Identities configured, InstantSource clock, CredentialGenerator generator) {
        this.files = new IamFiles(tree, clock);
        this.records = new IdentityRecords(tree);
        this.configured = configured;
        this.clock = clock;
        this.generator = generator;
        this.keyUsage = new KeyUsageTracker(tree, clock);
    }

    /** Reads the current identities once, for tools. Does not create an identity or watch for changes. */
    public static Identities read(FileTree files, InstantSource clock, RandomGenerator random) throws IOException {
        return new StoredIdentities(files, Identities.NONE, clock, new CredentialGenerator(random)).latest();
    }

    /**
     * Loads the identities and watches them for changes.
     *
     * @param configured identities that override those in the filer
     */
    public static StoredIdentities open(
            FileTree files, Identities configured, InstantSource clock, RandomGenerator random) throws IOException {
        StoredIdentities identities = new StoredIdentities(files, configured, clock, new CredentialGenerator(random));
        IdentityRecords.DIRECTORIES.forEach(directory -> files.watch(directory, identities::reload));
        files.addCache(IdentityRecords.DIRECTORIES, identities::load);
        if (configured.isEmpty() && identities.records.read().users().getIdentitiesCount() == 0)
            identities.createFirstIdentity();
        identities.load();
        return identities;
    }

    @Override
    public Identities get() {
        State now = state;
        if (now.expiry == Long.MAX_VALUE || clock.instant().getEpochSecond() < now.expiry) return now.all;
        reload();
        return state.all;
    }

    /**
     * Makes the identities reflect every change that was acknowledged before this call. May block.
     *
     * @throws UncheckedIOException if no filer confirms that they are current
     */
    public void refresh() {
        try {
            records.files().refreshCaches();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reloads the identities from the filer and returns them, including changes just made on other gateways. */
    public Identities latest() throws IOException {
        load();
        return state.all;
    }

    /** Returns the key created on first startup, or empty once another identity or key exists. */
    public Optional<AccessKey> firstKey() {
        return state.first;
    }

    /** Returns the access key usage tracker. */
    public KeyUsageTracker keyUsage() {
        return keyUsage;
    }

    /** Returns whether an identity comes from this gateway's configuration rather than the filer. */
    public boolean isConfigured(String name) {
        return configured.hasName(name);
    }

    /**
     * Returns the owner of an access key. An unknown key may have just been created on another gateway, so the filer is
     * checked before the key is rejected.
     *
     * @param token the session token; empty for a user's key
     * @throws dev.kelpfs.identity.protocol.IamException InvalidClientTokenId, InvalidToken or ExpiredToken
     */
    public KeyHolder holderOf(String accessKeyId, String token) {
        if (token.isEmpty()) {
            return findOrReload(accessKeyId, () -> get().holderOf(accessKeyId))
                    .orElseThrow(() ->
                            IamError.INVALID_CLIENT_TOKEN_ID.failure("access key " + accessKeyId + " does not exist"));
        }
        State now = state;
        VerifiedSession verified = now.sessions.getIfPresent(token);
        if (verified == null) {
            verified = findOrReload(token, () -> verified(token))
                    .orElseThrow(() -> IamError.INVALID_TOKEN.failure(
                            "invalid session token: it was modified, or its role, its user or the key that"
                                    + " requested it no longer exists"));
            now.sessions.put(token, verified);
        }
        if (clock.instant().getEpochSecond() >= verified.expires) {
            throw IamError.EXPIRED_TOKEN.failure(
                    "the session expired at " + Instant.ofEpochSecond(verified.expires) + "; request a new one");
        }
        if (verified.holder.key().id().equals(accessKeyId)) return verified.holder;
        throw IamError.INVALID_TOKEN.failure("the session token does not belong to access key " + accessKeyId);
    }

    private Optional<VerifiedSession> verified(String token) {
        State now = state;
        return SessionToken.read(token, now.signingKeys)
                .flatMap(session -> now.signingKeys.stream()
                        .filter(key -> key.getId().equals(session.getKeyId()))
                        .findFirst()
                        .flatMap(key -> SessionIdentity.of(session, now.all)
                                .map(identity -> new VerifiedSession(
                                        new KeyHolder(SessionToken.accessKey(session, key), identity),
                                        session.getExpires()))));
    }

    /** Runs a lookup. On a miss, reloads the identities and retries, unless the name is in the negative cache. */
    public <T> Optional<T> findOrReload(String name, Supplier<Optional<T>> search) {
        long loads = state.loads;
        Optional<T> found = search.get();
        if (found.isPresent()) return found;
        Instant now = clock.instant();
        Instant before = unknownKeys.getIfPresent(name);
        if (before != null && now.isBefore(before.plusSeconds(NEGATIVE_CACHE_SECONDS))) return found;
        reloadAfter(loads);
        found = search.get();
        if (found.isEmpty()) unknownKeys.put(name, now);
        else unknownKeys.invalidate(name);
        return found;
    }

    /** Returns the session for a previously verified token, or empty if there is none. */
    public Optional<IamSession> session(String token) {
        return token.isEmpty() ? Optional.empty() : SessionToken.read(token, state.signingKeys);
    }

    /**
     * Signs a session.
     *
     * @param session the session, without its access key and signing key ID
     */
    public SignedSession sign(IamSession.Builder session) throws IOException {
        if (state.signingKeys.isEmpty()) {
            MemoryReads.requireBlockingAllowed();
            IamSessionKey first = IamSessionKey.newBuilder()
                    .setId(generator.letters(8))
                    .setSecret(ByteString.copyFrom(generator.bytes(SIGNING_KEY_BYTES)))
                    .setCreated(clock.instant().getEpochSecond())
                    .build();
            records.createSessionKey(files, first);
            load();
        }
        IamSessionKey key = state.signingKeys.getFirst();
        IamSession complete =
                session.setKeyId(key.getId()).setAccessKey(generator.id("ASIA")).build();
        return new SignedSession(
                SessionToken.accessKey(complete, key),
                SessionToken.of(complete, key),
                Instant.ofEpochSecond(complete.getExpires()));
    }

    /** The credentials returned for a new session. */
    public record SignedSession(AccessKey key, String token, Instant expires) {}

    private void createFirstIdentity() throws IOException {
        String id = generator.letters(CredentialGenerator.ID_LENGTH);
        Identity identity = Identity.newBuilder()
                .setName(FIRST_NAME)
                .addActions(ActionKind.ADMIN.text())
                .addCredentials(Credential.newBuilder().setAccessKey(id).setSecretKey(generator.secret()))
                .addTags(UserTag.newBuilder().setKey(FIRST_KEY_TAG).setValue(id))
                .build();
        files.apply(transaction -> {
            // Another gateway may have created the admin identity concurrently.
            if (transaction.find(RecordKind.USERS, FIRST_NAME).isEmpty()) {
                transaction.put(
                        RecordKind.USERS,
                        new StoredRecord<>(
                                FIRST_NAME,
                                identity,
                                IamDetails.newBuilder()
                                        .setId(generator.id("AIDA"))
                                        .setPath("/")
                                        .setCreated(clock.instant().getEpochSecond())
                                        .build()));
            }
        });
    }

    private static boolean hasOnlyGeneratedKey(Identity user) {
        if (user.getCredentialsCount() != 1) return false;
        // Earlier builds stored "true" instead of the id.
        List<String> marks = List.of(user.getCredentials(0).getAccessKey(), "true");
        return user.getTagsList().stream()
                .anyMatch(tag -> tag.getKey().equals(FIRST_KEY_TAG) && marks.contains(tag.getValue()));
    }

    private void reload() {
        MemoryReads.requireBlockingAllowed();
        try {
            load();
        } catch (IOException | IllegalArgumentException e) {
            LOG.error("cannot reload identities from /etc/iam; keeping the previous ones: {}", e.getMessage());
        }
    }

    private void reloadAfter(long loads) {
        // May block while another thread is loading the identities.
        MemoryReads.requireBlockingAllowed();
        loadAfter(loads);
    }

    /** Loads the identities, unless another thread has started and finished a load in the meantime. */
    private synchronized void loadAfter(long loads) {
        // Require two completed loads: the first may have started before the requested record was written.
        if (state.loads > loads + 1) return;
        try {
            load();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read identities from /etc/iam", e);
        }
    }

    private synchronized void load() throws IOException {
        StoredIam stored = records.read();
        Instant now = clock.instant();
        Identities all = Identities.of(stored, name -> "", now, LOG::error).with(configured);
        List<Identity> users = stored.users().getIdentitiesList();
        boolean onlyFirst = configured.isEmpty()
                && users.size() == 1
                && stored.users().getServiceAccountsCount() == 0
                && hasOnlyGeneratedKey(users.getFirst());
        long expiry = stored.users().getServiceAccountsList().stream()
                .mapToLong(ServiceAccount::getExpiration)
                .filter(seconds -> seconds > now.getEpochSecond())
                .min()
                .orElse(Long.MAX_VALUE);
        Optional<AccessKey> first = onlyFirst
                ? users.getFirst().getCredentialsList().stream()
                        .findFirst()
                        .map(key -> new AccessKey(key.getAccessKey(), key.getSecretKey()))
                : Optional.empty();
        state = new State(
                all,
                first,
                expiry,
                records.sessionKeys().getKeysList(),
                Caches.bounded(MAX_CACHED_SESSIONS),
                state.loads + 1);
    }
}
