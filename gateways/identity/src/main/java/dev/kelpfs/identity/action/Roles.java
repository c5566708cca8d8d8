package dev.kelpfs.identity.action;

import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.CredentialGenerator;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.UserTag;
import dev.kelpfs.wire.kelp.IamDetails;
import dev.kelpfs.wire.kelp.IamRole;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** IAM actions on roles, which callers assume temporarily. Role policies are handled by {@link EntityPolicies}. */
final class Roles {
    static final String NAME = "RoleName";
    static final int MAX_NAME_LENGTH = 64;
    private static final int MIN_SESSION_SECONDS = 3600;
    private static final int MAX_SESSION_SECONDS = 43_200;
    private static final int MAX_DESCRIPTION_LENGTH = 1000;

    private final IamFiles files;
    private final StoredIdentities identities;
    private final CredentialGenerator newKeys;
    private final InstantSource clock;

    Roles(IamFiles files, StoredIdentities identities, CredentialGenerator newKeys, InstantSource clock) {
        this.files = files;
        this.identities = identities;
        this.newKeys = newKeys;
        this.clock = clock;
    }

    private static String name(Call call) {
        return call.form().name(NAME, MAX_NAME_LENGTH);
    }

    void create(Call call, ResponseDocument response) throws IOException {
        String name = name(call);
        if (call.form().has("PermissionsBoundary"))
            throw IamError.NOT_IMPLEMENTED.failure("permissions boundaries are not supported");
        IamRole record = withTrustPolicy(
                IamRole.newBuilder().setName(name).setMaxSessionSeconds(seconds(call)),
                PolicyText.trust(call.form(), "AssumeRolePolicyDocument"));
        StoredRecord<IamRole> role = new StoredRecord<>(
                name,
                record,
                IamDetails.newBuilder()
                        .setId(newKeys.id("AROA"))
                        .setPath(call.form().path("Path"))
                        .setCreated(clock.instant().getEpochSecond())
                        .setDescription(description(call))
                        .addAllTags(IamTags.of(call.form()))
                        .build());
        files.create(RecordKind.ROLES, role);
        response.open("Role", element -> write(element, role, true));
    }

    private static int seconds(Call call) {
        return call.form().number("MaxSessionDuration", MIN_SESSION_SECONDS, MAX_SESSION_SECONDS, MIN_SESSION_SECONDS);
    }

    private static String description(Call call) {
        String text = call.form().text("Description");
        if (text.length() <= MAX_DESCRIPTION_LENGTH) return text;
        throw IamError.VALIDATION_ERROR.failure(
                "Description is limited to " + MAX_DESCRIPTION_LENGTH + " characters, got " + text.length());
    }

    /**
     * Sets the trust policy and records the IDs of the trusted users, so that a user created later with the same name
     * is not trusted.
     */
    private IamRole withTrustPolicy(IamRole.Builder role, String document) {
        Map<String, String> ids = new HashMap<>();
        for (String principal : Policy.ofRole(document).principals()) {
            identities
                    .get()
                    .userOf(principal)
                    .ifPresent(known -> ids.put(principal, known.principal().id()));
        }
        return role.setTrustPolicy(document)
                .clearTrustedIds()
                .putAllTrustedIds(ids)
                .build();
    }

    void write(ResponseDocument response, StoredRecord<IamRole> role, boolean includeTags) {
        response.text("Path", role.details().getPath())
                .text("RoleName", role.name())
                .text("RoleId", role.details().getId())
                .text("Arn", new Arns(files.account()).of(RecordKind.ROLES, role))
                .time("CreateDate", Instant.ofEpochSecond(role.details().getCreated()))
                .text(
                        "AssumeRolePolicyDocument",
                        PolicyText.encoded(role.record().getTrustPolicy()))
                .textIfAny("Description", role.details().getDescription())
                .text("MaxSessionDuration", role.record().getMaxSessionSeconds());
        if (includeTags && role.details().getTagsCount() > 0)
            IamTags.write(response, role.details().getTagsList());
    }

    void get(Call call, ResponseDocument response) throws IOException {
        StoredRecord<IamRole> role = files.require(RecordKind.ROLES, name(call));
        response.open("Role", found -> write(found, role, true));
    }

    void list(Call call, ResponseDocument response) throws IOException {
        ResultPage<StoredRecord<IamRole>> page = ResultPage.of(files, RecordKind.ROLES, call.form(), all -> true);
        page.end(response.list("Roles", page.items(), (member, role) -> write(member, role, false)));
    }

    private StoredRecord<IamRole> change(Call call, UnaryOperator<StoredRecord<IamRole>> change) throws IOException {
        return files.update(RecordKind.ROLES, name(call), change);
    }

    void update(Call call, ResponseDocument response) throws IOException {
        int seconds = seconds(call);
        change(call, role -> {
            IamRole record = call.form().has("MaxSessionDuration")
                    ? role.record().toBuilder().setMaxSessionSeconds(seconds).build()
                    : role.record();
            return (call.form().has("Description")
                            ? role.withDetails(details -> details.setDescription(description(call)))
                            : role)
                    .with(record);
        });
    }

    void updateDescription(Call call, ResponseDocument response) throws IOException {
        StoredRecord<IamRole> changed =
                change(call, role -> role.withDetails(details -> details.setDescription(description(call))));
        response.open("Role", role -> write(role, changed, true));
    }

    void updateTrust(Call call, ResponseDocument response) throws IOException {
        String document = PolicyText.trust(call.form(), PolicyText.DOCUMENT);
        change(call, role -> role.with(withTrustPolicy(role.record().toBuilder(), document)));
    }

    /** Deletes a role, which invalidates all of its sessions. */
    void delete(Call call, ResponseDocument response) throws IOException {
        String name = name(call);
        files.apply(transaction -> {
            IamRole role = transaction.require(RecordKind.ROLES, name).record();
            if (role.getPolicyNamesCount() > 0 || role.getInlinePoliciesCount() > 0) {
                throw IamError.DELETE_CONFLICT.failure(
                        "role " + name + " still has policies; detach or delete them first");
            }
            transaction.delete(RecordKind.ROLES, name);
        });
    }

    void tag(Call call, ResponseDocument response) throws IOException {
        List<UserTag> tags = IamTags.of(call.form());
        change(call, role -> role.withTags(old -> IamTags.with(old, tags)));
    }

    void untag(Call call, ResponseDocument response) throws IOException {
        List<String> keys = call.form().texts("TagKeys");
        change(call, role -> role.withTags(old -> IamTags.without(old, keys)));
    }

    void tags(Call call, ResponseDocument response) throws IOException {
        IamTags.write(
                response, files.require(RecordKind.ROLES, name(call)).details().getTagsList());
        response.text("IsTruncated", false);
    }
}
