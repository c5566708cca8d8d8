package dev.kelpfs.identity.action;

import com.google.protobuf.Message;
import dev.kelpfs.identity.BuiltInPolicies;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.CredentialGenerator;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.Policy;
import dev.kelpfs.wire.kelp.IamDetails;
import dev.kelpfs.wire.kelp.IamPolicyVersion;
import dev.kelpfs.wire.kelp.IamRole;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * IAM actions on managed policies and their versions. A managed policy can be attached to many entities; its default
 * version is the one in effect.
 */
final class ManagedPolicies {
    private static final int MAX_NAME_LENGTH = 128;
    private static final int MAX_DOCUMENT_LENGTH = 6144;
    static final int MAX_VERSIONS = 5;
    private static final String ARN = "PolicyArn";
    private static final String FIRST_VERSION = "v1";

    private final IamFiles files;
    private final CredentialGenerator newKeys;
    private final InstantSource clock;

    ManagedPolicies(IamFiles files, CredentialGenerator newKeys, InstantSource clock) {
        this.files = files;
        this.newKeys = newKeys;
        this.clock = clock;
    }

    /**
     * Returns the ARN of a policy given the name under which it is attached, or empty if the policy has been deleted.
     */
    static Optional<String> arn(IamFiles files, String name) throws IOException {
        if (BuiltInPolicies.ALL.containsKey(name)) return Optional.of(name);
        return files.find(RecordKind.POLICIES, name)
                .map(policy -> new Arns(files.account()).of(RecordKind.POLICIES, policy));
    }

    /** Returns the ARN prefix for policies under the path {@code prefix}, in the same account as {@code arn}. */
    static String path(String arn, String prefix) {
        return arn.substring(0, arn.indexOf(":policy") + ":policy".length()) + prefix;
    }

    void create(Call call, ResponseDocument response) throws IOException {
        String name = call.form().name("PolicyName", MAX_NAME_LENGTH);
        String document = document(call);
        long now = clock.instant().getEpochSecond();
        StoredRecord<Policy> policy = new StoredRecord<>(
                name,
                Policy.newBuilder().setName(name).setContent(document).build(),
                IamDetails.newBuilder()
                        .setId(newKeys.id("ANPA"))
                        .setPath(call.form().path("Path"))
                        .setCreated(now)
                        .setUpdated(now)
                        .setDescription(call.form().text("Description"))
                        .addAllTags(IamTags.of(call.form()))
                        .setDefaultVersion(IamPolicyVersion.newBuilder()
                                .setId(FIRST_VERSION)
                                .setCreated(now))
                        .build());
        files.create(RecordKind.POLICIES, policy);
        response.open(
                "Policy",
                created ->
                        write(created, new Arns(files.account()).of(RecordKind.POLICIES, policy), policy.details(), 0));
    }

    private static String document(Call call) {
        String document = PolicyText.of(call.form(), PolicyText.DOCUMENT);
        PolicyText.requireSize(List.of(document), MAX_DOCUMENT_LENGTH);
        return document;
    }

    private static void write(ResponseDocument response, String arn, IamDetails details, int attachments) {
        String name = arn.substring(arn.lastIndexOf('/') + 1);
        response.text("PolicyName", name)
                .text("PolicyId", details.getId().isEmpty() ? name : details.getId())
                .text("Arn", arn)
                .text("Path", details.getPath())
                .text("DefaultVersionId", defaultVersion(details).getId())
                .text("AttachmentCount", attachments)
                .text("PermissionsBoundaryUsageCount", 0)
                .text("IsAttachable", true)
                .textIfAny("Description", details.getDescription())
                .time("CreateDate", Instant.ofEpochSecond(details.getCreated()))
                .time("UpdateDate", Instant.ofEpochSecond(Math.max(details.getCreated(), details.getUpdated())));
        if (details.getTagsCount() > 0) IamTags.write(response, details.getTagsList());
    }

    private static IamPolicyVersion defaultVersion(IamDetails details) {
        if (details.hasDefaultVersion()) return details.getDefaultVersion();
        return IamPolicyVersion.newBuilder()
                .setId(FIRST_VERSION)
                .setCreated(details.getCreated())
                .build();
    }

    /** Returns the customer managed or built-in policy that the call refers to. */
    private StoredRecord<Policy> find(Call call) throws IOException {
        String name = new Arns(files.account()).policyName(call.form().required(ARN));
        return BuiltInPolicies.ALL.containsKey(name) ? builtIn(name) : files.require(RecordKind.POLICIES, name);
    }

    /**
     * Returns a record for a built-in policy.
     *
     * @param arn the policy's ARN
     */
    static StoredRecord<Policy> builtIn(String arn) {
        return new StoredRecord<>(
                arn,
                Policy.newBuilder()
                        .setName(arn)
                        .setContent(BuiltInPolicies.ALL.getOrDefault(arn, ""))
                        .build(),
                IamDetails.newBuilder().setPath("/").build());
    }

    String arnOf(StoredRecord<Policy> policy) {
        return BuiltInPolicies.ALL.containsKey(policy.name())
                ? policy.name()
                : new Arns(files.account()).of(RecordKind.POLICIES, policy);
    }

    void get(Call call, ResponseDocument response) throws IOException {
        StoredRecord<Policy> policy = find(call);
        int attachments = holders(policy.name()).size();
        response.open("Policy", found -> write(found, arnOf(policy), policy.details(), attachments));
    }

    void list(Call call, ResponseDocument response) throws IOException {
        String scope = call.form().text("Scope");
        boolean onlyAttached = call.form().flag("OnlyAttached");
        List<String> attached = onlyAttached
                ? holders().stream().flatMap(holder -> holder.policies.stream()).toList()
                : List.of();
        List<StoredRecord<Policy>> all = new ArrayList<>();
        if (!scope.equals("Local")) BuiltInPolicies.ALL.keySet().forEach(arn -> all.add(builtIn(arn)));
        if (!scope.equals("AWS")) files.list(RecordKind.POLICIES, "", all::add);
        String path = call.form().text("PathPrefix");
        ResultPage<StoredRecord<Policy>> page = ResultPage.of(
                all.stream()
                        .filter(policy -> policy.details().getPath().startsWith(path)
                                && (!onlyAttached || attached.contains(policy.name())))
                        .toList(),
                StoredRecord::name,
                call.form());
        page.end(response.list(
                "Policies", page.items(), (member, policy) -> write(member, arnOf(policy), policy.details(), 0)));
    }

    void delete(Call call, ResponseDocument response) throws IOException {
        String name = customerPolicyName(call);
        files.apply(transaction -> {
            List<String> holders = holders(name).stream().map(Holder::toString).toList();
            StoredRecord<Policy> policy = transaction.require(RecordKind.POLICIES, name);
            if (!holders.isEmpty()) {
                throw IamError.DELETE_CONFLICT.failure(
                        "policy " + name + " is attached to " + String.join(", ", holders));
            }
            if (policy.details().getVersionsCount() > 0) {
                throw IamError.DELETE_CONFLICT.failure(
                        "policy " + name + " has non-default versions; delete them first");
            }
            transaction.delete(RecordKind.POLICIES, name);
        });
    }

    /**
     * Returns the name of the customer managed policy that the call refers to.
     *
     * @throws dev.kelpfs.identity.protocol.IamException AccessDenied for a built-in policy, which cannot be modified
     */
    private String customerPolicyName(Call call) {
        String name = new Arns(files.account()).policyName(call.form().required(ARN));
        if (!BuiltInPolicies.ALL.containsKey(name)) return name;
        throw IamError.ACCESS_DENIED.failure(
                name + " is built in and cannot be modified; create a customer managed policy instead");
    }

    private record Holder(RecordKind<?> kind, String name, String id, List<String> policies) {
        @Override
        public String toString() {
            return kind.label() + " " + name;
        }
    }

    private List<Holder> holders(String policy) throws IOException {
        return holders().stream()
                .filter(holder -> holder.policies.contains(policy))
                .toList();
    }

    private List<Holder> holders() throws IOException {
        List<Holder> holders = new ArrayList<>();
        addHolders(holders, RecordKind.USERS, Identity::getPolicyNamesList);
        addHolders(holders, RecordKind.GROUPS, Group::getPolicyNamesList);
        addHolders(holders, RecordKind.ROLES, IamRole::getPolicyNamesList);
        return holders;
    }

    private <M extends Message> void addHolders(
            List<Holder> holders, RecordKind<M> kind, Function<M, List<String>> attached) throws IOException {
        files.list(
                kind,
                "",
                record -> holders.add(
                        new Holder(kind, record.name(), record.details().getId(), attached.apply(record.record()))));
    }

    void entities(Call call, ResponseDocument response) throws IOException {
        List<Holder> holders = holders(find(call).name());
        writeHolders(response, "PolicyGroups", "Group", holders, RecordKind.GROUPS);
        writeHolders(response, "PolicyUsers", "User", holders, RecordKind.USERS);
        writeHolders(response, "PolicyRoles", "Role", holders, RecordKind.ROLES);
        response.text("IsTruncated", false);
    }

    private static void writeHolders(
            ResponseDocument response, String list, String entityType, List<Holder> holders, RecordKind<?> kind) {
        response.list(
                list,
                holders.stream().filter(holder -> holder.kind == kind).toList(),
                (member, holder) ->
                        member.text(entityType + "Name", holder.name).text(entityType + "Id", holder.id));
    }

    void createVersion(Call call, ResponseDocument response) throws IOException {
        String document = document(call);
        boolean isDefault = call.form().flag("SetAsDefault");
        long now = clock.instant().getEpochSecond();
        IamPolicyVersion created = files.change(transaction -> {
            StoredRecord<Policy> policy = transaction.require(RecordKind.POLICIES, customerPolicyName(call));
            List<IamPolicyVersion> others = policy.details().getVersionsList();
            if (others.size() + 1 >= MAX_VERSIONS) {
                throw IamError.LIMIT_EXCEEDED.failure(
                        "a policy can have at most " + MAX_VERSIONS + " versions; delete one first");
            }
            IamPolicyVersion current = defaultVersion(policy.details());
            int last = Math.max(policy.details().getLastVersion(), number(current));
            IamPolicyVersion version = IamPolicyVersion.newBuilder()
                    .setId("v" + (last + 1))
                    .setDocument(document)
                    .setCreated(now)
                    .build();
            StoredRecord<Policy> changed = policy.withDetails(details -> details.setDefaultVersion(current)
                    .addVersions(version)
                    .setLastVersion(last + 1)
                    .setUpdated(now));
            transaction.put(RecordKind.POLICIES, isDefault ? withDefault(changed, version.getId()) : changed);
            return version;
        });
        response.open("PolicyVersion", version -> write(version, created, isDefault, Optional.empty()));
    }

    private static int number(IamPolicyVersion version) {
        return Integer.parseInt(version.getId().substring(1));
    }

    private static void write(
            ResponseDocument response, IamPolicyVersion version, boolean isDefault, Optional<String> document) {
        document.ifPresent(text -> response.text("Document", PolicyText.encoded(text)));
        response.text("VersionId", version.getId())
                .text("IsDefaultVersion", isDefault)
                .time("CreateDate", Instant.ofEpochSecond(version.getCreated()));
    }

    /** Returns the policy with the given version as its default. */
    private static StoredRecord<Policy> withDefault(StoredRecord<Policy> policy, String id) {
        IamPolicyVersion old = defaultVersion(policy.details());
        if (old.getId().equals(id)) return policy;
        IamPolicyVersion target = version(policy, id);
        List<IamPolicyVersion> others = new ArrayList<>(policy.details().getVersionsList());
        others.remove(target);
        others.add(old.toBuilder().setDocument(policy.record().getContent()).build());
        return policy.with(policy.record().toBuilder()
                        .setContent(target.getDocument())
                        .build())
                .withDetails(details -> details.clearVersions()
                        .addAllVersions(others)
                        .setDefaultVersion(target.toBuilder().clearDocument()));
    }

    private static IamPolicyVersion version(StoredRecord<Policy> policy, String id) {
        return policy.details().getVersionsList().stream()
                .filter(version -> version.getId().equals(id))
                .findFirst()
                .orElseThrow(
                        () -> IamError.NO_SUCH_ENTITY.failure("policy " + policy.name() + " has no version " + id));
    }

    void setDefaultVersion(Call call, ResponseDocument response) throws IOException {
        String id = call.form().required("VersionId");
        files.update(
                RecordKind.POLICIES,
                customerPolicyName(call),
                policy -> withDefault(policy, id)
                        .withDetails(
                                details -> details.setUpdated(clock.instant().getEpochSecond())));
    }

    void getVersion(Call call, ResponseDocument response) throws IOException {
        StoredRecord<Policy> policy = find(call);
        String id = call.form().required("VersionId");
        IamPolicyVersion current = defaultVersion(policy.details());
        boolean isDefault = current.getId().equals(id);
        IamPolicyVersion version = isDefault ? current : version(policy, id);
        response.open(
                "PolicyVersion",
                found -> write(
                        found,
                        version,
                        isDefault,
                        Optional.of(isDefault ? policy.record().getContent() : version.getDocument())));
    }

    void listVersions(Call call, ResponseDocument response) throws IOException {
        writeVersions(response, "Versions", find(call), false);
        response.text("IsTruncated", false);
    }

    private static void writeVersions(
            ResponseDocument response, String list, StoredRecord<Policy> policy, boolean hasDocuments) {
        IamPolicyVersion current = defaultVersion(policy.details()).toBuilder()
                .setDocument(policy.record().getContent())
                .build();
        List<IamPolicyVersion> all = new ArrayList<>(policy.details().getVersionsList());
        all.add(current);
        all.sort(Comparator.comparingInt(ManagedPolicies::number).reversed());
        response.list(
                list,
                all,
                (member, version) -> write(
                        member,
                        version,
                        version.equals(current),
                        Optional.of(version.getDocument()).filter(_ -> hasDocuments)));
    }

    /**
     * Writes a policy, including the documents of all its versions.
     *
     * @param attachments the number of entities it is attached to
     */
    void writeDetails(ResponseDocument response, StoredRecord<Policy> policy, int attachments) {
        write(response, arnOf(policy), policy.details(), attachments);
        writeVersions(response, "PolicyVersionList", policy, true);
    }

    void deleteVersion(Call call, ResponseDocument response) throws IOException {
        String id = call.form().required("VersionId");
        files.apply(transaction -> {
            StoredRecord<Policy> policy = transaction.require(RecordKind.POLICIES, customerPolicyName(call));
            if (defaultVersion(policy.details()).getId().equals(id)) {
                throw IamError.DELETE_CONFLICT.failure(
                        id + " is the default version; set a different default version first");
            }
            List<IamPolicyVersion> remaining = new ArrayList<>(policy.details().getVersionsList());
            remaining.remove(version(policy, id));
            transaction.put(
                    RecordKind.POLICIES,
                    policy.withDetails(details -> details.clearVersions().addAllVersions(remaining)));
        });
    }
}
