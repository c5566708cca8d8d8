package dev.kelpfs.identity.action;

import com.google.protobuf.Message;
import dev.kelpfs.identity.BuiltInPolicies;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.InlinePolicies;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.kelp.IamRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * IAM actions on the attached and inline policies of users, groups or roles. The actions are the same for all three.
 */
final class EntityPolicies<M extends Message> {
    static final int MAX_ATTACHED = 10;
    private static final int MAX_POLICY_NAME_LENGTH = 128;
    private static final String POLICY = "PolicyName";

    /**
     * Describes one type of IAM entity: user, group or role.
     *
     * @param maxInlineLength limit on the combined length of an entity's inline policies, in characters
     */
    private record HolderType<M extends Message>(
            RecordKind<M> kind,
            String parameter,
            int maxNameLength,
            int maxInlineLength,
            Function<M, List<String>> attached,
            BiFunction<M, List<String>, M> withAttached) {}

    /** Storage for inline policies. */
    private interface Inline<M extends Message> {
        Map<String, String> read(IamFiles.Transaction transaction, StoredRecord<M> holder) throws IOException;

        void write(IamFiles.Transaction transaction, StoredRecord<M> holder, Map<String, String> documents)
                throws IOException;
    }

    private final IamFiles files;
    private final HolderType<M> holderType;
    private final Inline<M> inline;

    private EntityPolicies(IamFiles files, HolderType<M> holderType, Inline<M> inline) {
        this.files = files;
        this.holderType = holderType;
        this.inline = inline;
    }

    static EntityPolicies<Identity> users(IamFiles files) {
        return new EntityPolicies<>(
                files,
                new HolderType<>(
                        RecordKind.USERS,
                        Users.NAME,
                        Users.MAX_NAME_LENGTH,
                        2048,
                        Identity::getPolicyNamesList,
                        (user, names) -> user.toBuilder()
                                .clearPolicyNames()
                                .addAllPolicyNames(names)
                                .build()),
                inFile(InlinePolicies.OF_USERS));
    }

    static EntityPolicies<Group> groups(IamFiles files) {
        return new EntityPolicies<>(
                files,
                new HolderType<>(
                        RecordKind.GROUPS,
                        Groups.NAME,
                        Groups.MAX_NAME_LENGTH,
                        5120,
                        Group::getPolicyNamesList,
                        (group, names) -> group.toBuilder()
                                .clearPolicyNames()
                                .addAllPolicyNames(names)
                                .build()),
                inFile(InlinePolicies.OF_GROUPS));
    }

    static EntityPolicies<IamRole> roles(IamFiles files) {
        return new EntityPolicies<>(
                files,
                new HolderType<>(
                        RecordKind.ROLES,
                        Roles.NAME,
                        Roles.MAX_NAME_LENGTH,
                        10_240,
                        IamRole::getPolicyNamesList,
                        (role, names) -> role.toBuilder()
                                .clearPolicyNames()
                                .addAllPolicyNames(names)
                                .build()),
                new Inline<>() {
                    @Override
                    public Map<String, String> read(IamFiles.Transaction transaction, StoredRecord<IamRole> role) {
                        return role.record().getInlinePoliciesMap();
                    }

                    @Override
                    public void write(
                            IamFiles.Transaction transaction, StoredRecord<IamRole> role, Map<String, String> documents)
                            throws IOException {
                        transaction.put(
                                RecordKind.ROLES,
                                role.with(role.record().toBuilder()
                                        .clearInlinePolicies()
                                        .putAllInlinePolicies(documents)
                                        .build()));
                    }
                });
    }

    private static <M extends Message> Inline<M> inFile(InlinePolicies all) {
        return new Inline<>() {
            @Override
            public Map<String, String> read(IamFiles.Transaction transaction, StoredRecord<M> holder)
                    throws IOException {
                return all.of(transaction, holder.name());
            }

            @Override
            public void write(IamFiles.Transaction transaction, StoredRecord<M> holder, Map<String, String> documents)
                    throws IOException {
                all.put(transaction, holder.name(), documents);
            }
        };
    }

    private String name(Call call) {
        return call.form().name(holderType.parameter, holderType.maxNameLength);
    }

    void attach(Call call, ResponseDocument response) throws IOException {
        String policy = new Arns(files.account()).policyName(call.form().required("PolicyArn"));
        files.apply(transaction -> {
            StoredRecord<M> holder = transaction.require(holderType.kind, name(call));
            if (!BuiltInPolicies.ALL.containsKey(policy)) transaction.require(RecordKind.POLICIES, policy);
            List<String> attached = new ArrayList<>(holderType.attached.apply(holder.record()));
            if (attached.contains(policy)) return;
            attached.add(policy);
            if (attached.size() > MAX_ATTACHED) {
                throw IamError.LIMIT_EXCEEDED.failure(
                        "at most " + MAX_ATTACHED + " policies can be attached to a " + holderType.kind.label());
            }
            transaction.put(holderType.kind, holder.with(holderType.withAttached.apply(holder.record(), attached)));
        });
    }

    void detach(Call call, ResponseDocument response) throws IOException {
        String policy = new Arns(files.account()).policyName(call.form().required("PolicyArn"));
        files.apply(transaction -> {
            StoredRecord<M> holder = transaction.require(holderType.kind, name(call));
            List<String> attached = new ArrayList<>(holderType.attached.apply(holder.record()));
            if (!attached.remove(policy)) {
                throw IamError.NO_SUCH_ENTITY.failure("policy " + policy + " is not attached to " + holder.name());
            }
            transaction.put(holderType.kind, holder.with(holderType.withAttached.apply(holder.record(), attached)));
        });
    }

    void listAttached(Call call, ResponseDocument response) throws IOException {
        StoredRecord<M> holder = files.require(holderType.kind, name(call));
        List<String> names = new ArrayList<>();
        Map<String, String> arns = new LinkedHashMap<>();
        for (String name : holderType.attached.apply(holder.record())) {
            Optional<String> arn = ManagedPolicies.arn(files, name);
            // Skip deleted policies; they no longer have any effect.
            if (arn.isEmpty()
                    || !arn.get()
                            .startsWith(
                                    ManagedPolicies.path(arn.get(), call.form().text("PathPrefix")))) continue;
            names.add(name);
            arns.put(name, arn.get());
        }
        ResultPage<String> page = ResultPage.of(names, name -> name, call.form());
        page.end(response.list(
                "AttachedPolicies",
                page.items(),
                (member, name) -> member.text(POLICY, name.substring(name.lastIndexOf('/') + 1))
                        .text("PolicyArn", arns.getOrDefault(name, ""))));
    }

    void put(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name(POLICY, MAX_POLICY_NAME_LENGTH);
        String document = PolicyText.of(call.form(), PolicyText.DOCUMENT);
        files.apply(transaction -> {
            StoredRecord<M> holder = transaction.require(holderType.kind, name(call));
            Map<String, String> documents = new LinkedHashMap<>(inline.read(transaction, holder));
            documents.put(name, document);
            PolicyText.requireSize(documents.values(), holderType.maxInlineLength);
            inline.write(transaction, holder, documents);
        });
    }

    void get(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name(POLICY, MAX_POLICY_NAME_LENGTH);
        String holder = name(call);
        String document = Optional.ofNullable(documents(holder).get(name)).orElseThrow(() -> missing(name, holder));
        response.text(holderType.parameter, holder)
                .text(POLICY, name)
                .text(PolicyText.DOCUMENT, PolicyText.encoded(document));
    }

    private static RuntimeException missing(String name, String holder) {
        return IamError.NO_SUCH_ENTITY.failure(holder + " has no inline policy " + name);
    }

    private Map<String, String> documents(String holder) throws IOException {
        return files.change(transaction -> inline.read(transaction, transaction.require(holderType.kind, holder)));
    }

    void delete(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name(POLICY, MAX_POLICY_NAME_LENGTH);
        files.apply(transaction -> {
            StoredRecord<M> holder = transaction.require(holderType.kind, name(call));
            Map<String, String> documents = new LinkedHashMap<>(inline.read(transaction, holder));
            if (documents.remove(name) == null) throw missing(name, holder.name());
            inline.write(transaction, holder, documents);
        });
    }

    void list(Call call, ResponseDocument response) throws IOException {
        ResultPage<String> page = ResultPage.of(documents(name(call)).keySet(), name -> name, call.form());
        page.end(response.texts("PolicyNames", page.items()));
    }
}
