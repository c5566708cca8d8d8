package dev.kelpfs.identity.action;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.CredentialGenerator;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.Credential;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.Policy;
import dev.kelpfs.wire.iam.ServiceAccount;
import dev.kelpfs.wire.kelp.IamDetails;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * The actions with which {@code weed migrate} stores the users, keys, groups and policies of another store. They
 * replace only records that they have created. Thread-safe.
 *
 * <p>Source: docs/protocol/iam.md, Imports.
 */
final class IdentityImport {
    private static final String NAME = "Name";
    private static final int MAX_NAME_LENGTH = 128;

    private final IamFiles files;
    private final StoredIdentities identities;
    private final CredentialGenerator ids;

    IdentityImport(IamFiles files, StoredIdentities identities, CredentialGenerator ids) {
        this.files = files;
        this.identities = identities;
        this.ids = ids;
    }

    Map<String, AccountActions.Action> actions() {
        return Map.of(
                "ImportPolicy", forAdministrators(this::policy),
                "ImportUser", forAdministrators(this::user),
                "ImportGroup", forAdministrators(this::group),
                "ImportServiceAccount", forAdministrators(this::serviceAccount));
    }

    /** An import can grant any permission to any key, so {@code iam:*} on some resource is not enough. */
    private static AccountActions.Action forAdministrators(AccountActions.Action action) {
        return (call, response) -> {
            if (!call.caller().mayImport())
                throw IamError.ACCESS_DENIED.failure("only an administrator can import identities");
            action.run(call, response);
        };
    }

    private void policy(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name(NAME, MAX_NAME_LENGTH);
        String document = PolicyText.of(call.form(), PolicyText.DOCUMENT);
        store(
                RecordKind.POLICIES,
                "ANPA",
                name,
                Policy.newBuilder().setName(name).setContent(document).build(),
                "");
    }

    private void user(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name(NAME, Users.MAX_NAME_LENGTH);
        Identities known = identities.latest();
        // A user's name is also its account ID, and the user named anonymous stands for unsigned requests.
        boolean isTaken = name.equals("anonymous")
                || identities.isConfigured(name)
                || (!known.hasName(name) && known.account(name).isPresent());
        if (isTaken) throw IamError.ENTITY_ALREADY_EXISTS.failure("the name " + name + " is reserved or in use");
        // Without a record, the call only reserves the name.
        if (!call.form().has("Record")
                && files.find(RecordKind.USERS, name)
                        .filter(found -> found.details().getImported())
                        .isPresent()) return;
        Identity.Builder described =
                call.form().has("Record") ? record(call.form(), Identity.newBuilder()) : Identity.newBuilder();
        Identity user = described.setName(name).build();
        for (Credential key : user.getCredentialsList()) requireUnused(known, key, name);
        store(RecordKind.USERS, "AIDA", name, user, "");
    }

    private void group(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name(NAME, Groups.MAX_NAME_LENGTH);
        Group group = record(call.form(), Group.newBuilder()).setName(name).build();
        store(RecordKind.GROUPS, "AGPA", name, group, "");
    }

    private void serviceAccount(Call call, ResponseDocument response) throws IOException {
        CallParameters form = call.form();
        String name = form.name(NAME, MAX_NAME_LENGTH);
        ServiceAccount account =
                record(form, ServiceAccount.newBuilder()).setId(name).build();
        String parent = form.name("Parent", Users.MAX_NAME_LENGTH);
        files.require(RecordKind.USERS, parent);
        requireUnused(identities.latest(), account.getCredential(), parent);
        String limit = form.has(PolicyText.DOCUMENT) ? PolicyText.of(form, PolicyText.DOCUMENT) : "";
        ServiceAccount.Builder stored = account.toBuilder().setParentUser(parent);
        // An export, or a SeaweedFS gateway, does not see the policy. There, this unknown action allows nothing.
        if (!limit.isEmpty()) stored.clearActions().addActions("LimitedByPolicy");
        store(RecordKind.SERVICE_ACCOUNTS, "ASVA", name, stored.build(), limit);
    }

    private static void requireUnused(Identities known, Credential key, String user) {
        Optional<String> holder =
                known.holderOf(key.getAccessKey()).map(found -> found.identity().name());
        if (holder.isEmpty() || holder.get().equals(user)) return;
        throw IamError.ENTITY_ALREADY_EXISTS.failure(
                "access key " + key.getAccessKey() + " already belongs to " + holder.get());
    }

    private static <B extends Message.Builder> B record(CallParameters form, B builder) {
        try {
            JsonFormat.parser().merge(form.required("Record"), builder);
            return builder;
        } catch (InvalidProtocolBufferException e) {
            // The parser's message could quote a secret key.
            throw IamError.INVALID_INPUT.failure("Record is not the JSON of a "
                    + builder.getDescriptorForType().getName());
        }
    }

    private <M extends Message> void store(RecordKind<M> kind, String idPrefix, String name, M record, String limit)
            throws IOException {
        files.apply(transaction -> {
            Optional<StoredRecord<M>> earlier =
                    transaction.find(kind, name).filter(found -> found.details().getImported());
            if (earlier.isEmpty()) transaction.requireNew(kind, name);
            IamDetails details = earlier.map(found -> found.details().toBuilder())
                    .orElseGet(() -> IamDetails.newBuilder().setId(ids.id(idPrefix)))
                    .setImported(true)
                    .setSessionPolicy(limit)
                    .build();
            StoredRecord<M> changed = new StoredRecord<>(name, record, details);
            if (!earlier.equals(Optional.of(changed))) transaction.put(kind, changed);
        });
    }
}
