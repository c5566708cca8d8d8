package dev.kelpfs.identity.action;

import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.CredentialGenerator;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Identity;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Manages user access keys. A secret is shown only once, to the caller that creates the key. */
final class AccessKeys {
    static final int MAX_KEYS_PER_USER = 2;
    private static final String ACTIVE = "Active";
    private static final List<String> STATUSES = List.of(ACTIVE, "Inactive");

    private final IamFiles files;
    private final Users users;
    private final StoredIdentities identities;
    private final CredentialGenerator newKeys;
    private final InstantSource clock;

    AccessKeys(
            IamFiles files,
            Users users,
            StoredIdentities identities,
            CredentialGenerator newKeys,
            InstantSource clock) {
        this.files = files;
        this.users = users;
        this.identities = identities;
        this.newKeys = newKeys;
        this.clock = clock;
    }

    void create(Call call, ResponseDocument response) throws IOException {
        String name = Users.name(call);
        users.requireStored(name);
        Instant now = clock.instant();
        Credential key = Credential.newBuilder()
                .setAccessKey(newKeys.id("AKIA"))
                .setSecretKey(newKeys.secret())
                .setStatus(ACTIVE)
                .build();
        files.apply(transaction -> {
            StoredRecord<Identity> user = transaction.require(RecordKind.USERS, name);
            if (user.record().getCredentialsCount() >= MAX_KEYS_PER_USER) {
                throw IamError.LIMIT_EXCEEDED.failure("a user can have at most " + MAX_KEYS_PER_USER
                        + " access keys; delete one from " + name + " first");
            }
            transaction.put(
                    RecordKind.USERS,
                    user.with(user.record().toBuilder().addCredentials(key).build())
                            .withDetails(details -> details.putKeys(key.getAccessKey(), now.getEpochSecond())));
        });
        response.open(
                "AccessKey",
                element -> Users.writeName(element, name)
                        .text("AccessKeyId", key.getAccessKey())
                        .text("Status", ACTIVE)
                        .text("SecretAccessKey", key.getSecretKey())
                        .time("CreateDate", now));
    }

    void list(Call call, ResponseDocument response) throws IOException {
        String name = Users.name(call);
        StoredRecord<Identity> user = files.require(RecordKind.USERS, name);
        ResultPage<Credential> page =
                ResultPage.of(user.record().getCredentialsList(), Credential::getAccessKey, call.form());
        page.end(response.list(
                "AccessKeyMetadata",
                page.items(),
                (member, key) -> Users.writeName(member, name)
                        .text("AccessKeyId", key.getAccessKey())
                        .text("Status", key.getStatus().isEmpty() ? ACTIVE : key.getStatus())
                        .time(
                                "CreateDate",
                                Instant.ofEpochSecond(user.details()
                                        .getKeysOrDefault(
                                                key.getAccessKey(),
                                                user.details().getCreated())))));
    }

    /** Reports when a key was last used, to the minute, which helps identify keys that are no longer needed. */
    void lastUsed(Call call, ResponseDocument response) throws IOException {
        String id = call.form().required("AccessKeyId");
        String user = identities
                .latest()
                .holderOf(id)
                .map(holder -> AccountName.of(holder.identity().name()))
                .filter(name -> name.account().equals(files.account().separate()))
                .map(AccountName::name)
                .orElseThrow(() -> IamError.NO_SUCH_ENTITY.failure("no active access key " + id));
        Optional<Instant> last = identities.keyUsage().lastUsed(id);
        Users.writeName(response, user).open("AccessKeyLastUsed", used -> {
            last.ifPresent(time -> used.time("LastUsedDate", time));
            used.text("ServiceName", last.isEmpty() ? "N/A" : "s3").text("Region", "N/A");
        });
    }

    void update(Call call, ResponseDocument response) throws IOException {
        String status = call.form().required("Status");
        if (!STATUSES.contains(status))
            throw IamError.VALIDATION_ERROR.failure("Status must be one of " + STATUSES + ", got " + status);
        change(call, key -> List.of(key.toBuilder().setStatus(status).build()));
    }

    void delete(Call call, ResponseDocument response) throws IOException {
        change(call, key -> List.of());
    }

    /**
     * Updates or removes the key named in the call.
     *
     * @param change returns the key's replacement, or an empty list to delete it
     */
    private void change(Call call, Function<Credential, List<Credential>> change) throws IOException {
        String name = Users.name(call);
        String id = call.form().required("AccessKeyId");
        users.requireStored(name);
        files.apply(transaction -> {
            StoredRecord<Identity> user = transaction.require(RecordKind.USERS, name);
            List<Credential> old = user.record().getCredentialsList();
            if (old.stream().noneMatch(key -> key.getAccessKey().equals(id))) {
                throw IamError.NO_SUCH_ENTITY.failure("user " + name + " has no access key " + id);
            }
            List<Credential> remaining = old.stream()
                    .flatMap(key -> key.getAccessKey().equals(id) ? change.apply(key).stream() : Stream.of(key))
                    .toList();
            StoredRecord<Identity> changed = user.with(user.record().toBuilder()
                    .clearCredentials()
                    .addAllCredentials(remaining)
                    .build());
            boolean isDeleted = remaining.size() < old.size();
            transaction.put(
                    RecordKind.USERS, isDeleted ? changed.withDetails(details -> details.removeKeys(id)) : changed);
        });
    }
}
