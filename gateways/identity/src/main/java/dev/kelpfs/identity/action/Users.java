package dev.kelpfs.identity.action;

import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.Principal;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.CredentialGenerator;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.InlinePolicies;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.UserTag;
import dev.kelpfs.wire.kelp.IamDetails;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** IAM actions on users, excluding their permissions. */
final class Users {
    static final int MAX_NAME_LENGTH = 64;
    static final String NAME = "UserName";

    private final IamFiles files;
    private final StoredIdentities identities;
    private final CredentialGenerator newKeys;
    private final InstantSource clock;

    Users(IamFiles files, StoredIdentities identities, CredentialGenerator newKeys, InstantSource clock) {
        this.files = files;
        this.identities = identities;
        this.newKeys = newKeys;
        this.clock = clock;
    }

    /** Returns the name of the user that a call targets, defaulting to the caller. */
    static String name(Call call) {
        return call.form().optionalName(NAME, MAX_NAME_LENGTH).orElseGet(() -> {
            if (call.caller().principal().isUser()) return call.userName();
            throw IamError.VALIDATION_ERROR.failure("UserName is required when the caller is not a user");
        });
    }

    void create(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name(NAME, MAX_NAME_LENGTH);
        List<UserTag> tags = IamTags.of(call.form());
        requireStored(name);
        requireNoAccount(name);
        IamDetails details = IamDetails.newBuilder()
                .setId(newKeys.id("AIDA"))
                .setPath(call.form().path("Path"))
                .setCreated(clock.instant().getEpochSecond())
                .build();
        StoredRecord<Identity> user = new StoredRecord<>(
                name, Identity.newBuilder().setName(name).addAllTags(tags).build(), details);
        files.create(RecordKind.USERS, user);
        response.open("User", found -> write(found, user, true));
    }

    /**
     * Checks that the user can be modified.
     *
     * @throws dev.kelpfs.identity.protocol.IamException UnmodifiableEntity if the user is defined in the gateway
     *     configuration
     */
    void requireStored(String name) {
        if (!identities.isConfigured(files.account().stored(name))) return;
        throw IamError.UNMODIFIABLE_ENTITY.failure(
                "user " + name + " is defined in the gateway's configuration file; change it there");
    }

    /** Rejects a name that is an account number, because a user without an account uses its name as its account ID. */
    private void requireNoAccount(String name) {
        if (!files.account().separate().isEmpty() || !identities.get().isSeparate(name)) return;
        throw IamError.ENTITY_ALREADY_EXISTS.failure(name + " is an account number; choose a different name");
    }

    void get(Call call, ResponseDocument response) throws IOException {
        String name = name(call);
        Optional<StoredRecord<Identity>> stored = files.find(RecordKind.USERS, name);
        if (stored.isPresent() && !identities.isConfigured(files.account().stored(name))) {
            response.open("User", user -> write(user, stored.get(), true));
            return;
        }
        Principal configured = identities
                .get()
                .named(files.account().stored(name))
                .map(dev.kelpfs.identity.Identity::principal)
                .orElseThrow(() -> IamError.NO_SUCH_ENTITY.failure("user " + name + " does not exist"));
        response.open(
                "User",
                user -> writeName(user.text("Path", "/"), name)
                        .text("UserId", configured.id())
                        .text("Arn", configured.arn())
                        .time("CreateDate", Instant.EPOCH));
    }

    /** Writes the user name, except for the root user, which has no name in AWS either. */
    static ResponseDocument writeName(ResponseDocument response, String name) {
        return name.equals(AccountName.ROOT) ? response : response.text("UserName", name);
    }

    void write(ResponseDocument response, StoredRecord<Identity> user, boolean includeTags) {
        String defaultId =
                user.name().equals(AccountName.ROOT) ? files.account().number() : user.name();
        String id =
                user.details().getId().isEmpty() ? defaultId : user.details().getId();
        writeName(response.text("Path", user.details().getPath()), user.name())
                .text("UserId", id)
                .text("Arn", new Arns(files.account()).of(RecordKind.USERS, user))
                .time("CreateDate", Instant.ofEpochSecond(user.details().getCreated()));
        if (includeTags && user.record().getTagsCount() > 0)
            IamTags.write(response, user.record().getTagsList());
    }

    void list(Call call, ResponseDocument response) throws IOException {
        ResultPage<StoredRecord<Identity>> page = ResultPage.of(files, RecordKind.USERS, call.form(), all -> true);
        page.end(response.list("Users", page.items(), (member, user) -> write(member, user, false)));
    }

    /** Changes a user's name or path, and updates all references to it. */
    void update(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name(NAME, MAX_NAME_LENGTH);
        String newName =
                call.form().optionalName("NewUserName", MAX_NAME_LENGTH).orElse(name);
        requireStored(name);
        requireStored(newName);
        requireNoAccount(newName);
        files.apply(transaction -> {
            StoredRecord<Identity> user = transaction.require(RecordKind.USERS, name);
            if (call.form().has("NewPath"))
                user = user.withDetails(details -> details.setPath(call.form().path("NewPath")));
            if (!newName.equals(name)) {
                if (!newName.equalsIgnoreCase(name)) transaction.requireNew(RecordKind.USERS, newName);
                for (StoredRecord<Group> group : groups(name)) {
                    List<String> members = group.record().getMembersList().stream()
                            .map(each -> each.equals(name) ? newName : each)
                            .toList();
                    transaction.put(
                            RecordKind.GROUPS,
                            group.with(group.record().toBuilder()
                                    .clearMembers()
                                    .addAllMembers(members)
                                    .build()));
                }
                InlinePolicies.OF_USERS.rename(transaction, name, newName);
                transaction.delete(RecordKind.USERS, name);
                user = user.named(newName)
                        .with(user.record().toBuilder().setName(newName).build());
            }
            transaction.put(RecordKind.USERS, user);
        });
    }

    /** Returns the groups that a user belongs to. */
    List<StoredRecord<Group>> groups(String user) throws IOException {
        List<StoredRecord<Group>> groups = new ArrayList<>();
        files.list(RecordKind.GROUPS, "", group -> {
            if (group.record().getMembersList().contains(user)) groups.add(group);
            return true;
        });
        return groups;
    }

    /** Deletes a user. As in AWS, this fails while the user still has keys, policies or group memberships. */
    void delete(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name(NAME, MAX_NAME_LENGTH);
        requireStored(name);
        files.apply(transaction -> {
            List<String> groups = groups(name).stream().map(StoredRecord::name).toList();
            Identity user = transaction.require(RecordKind.USERS, name).record();
            List<String> dependents = new ArrayList<>();
            if (user.getCredentialsCount() > 0) dependents.add("access keys");
            if (user.getServiceAccountIdsCount() > 0) dependents.add("service accounts");
            if (user.getPolicyNamesCount() > 0) dependents.add("attached policies");
            if (!InlinePolicies.OF_USERS.of(transaction, name).isEmpty()) dependents.add("inline policies");
            if (!groups.isEmpty()) dependents.add("groups (" + String.join(", ", groups) + ")");
            if (!dependents.isEmpty()) {
                throw IamError.DELETE_CONFLICT.failure(
                        "user " + name + " still has " + String.join(", ", dependents) + "; remove them first");
            }
            transaction.delete(RecordKind.USERS, name);
        });
    }

    void tag(Call call, ResponseDocument response) throws IOException {
        List<UserTag> tags = IamTags.of(call.form());
        changeTags(call, old -> IamTags.with(old, tags));
    }

    void untag(Call call, ResponseDocument response) throws IOException {
        List<String> keys = call.form().texts("TagKeys");
        changeTags(call, old -> IamTags.without(old, keys));
    }

    private void changeTags(Call call, UnaryOperator<List<UserTag>> change) throws IOException {
        String name = call.form().name(NAME, MAX_NAME_LENGTH);
        requireStored(name);
        files.update(
                RecordKind.USERS,
                name,
                user -> user.with(user.record().toBuilder()
                        .clearTags()
                        .addAllTags(change.apply(user.record().getTagsList()))
                        .build()));
    }

    void tags(Call call, ResponseDocument response) throws IOException {
        IamTags.write(
                response, files.require(RecordKind.USERS, name(call)).record().getTagsList());
        response.text("IsTruncated", false);
    }
}
