package dev.kelpfs.identity.stored;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.identity.StoredIam;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.S3ApiConfiguration;
import dev.kelpfs.wire.iam.ServiceAccount;
import dev.kelpfs.wire.kelp.IamDetails;
import dev.kelpfs.wire.kelp.IamRole;
import dev.kelpfs.wire.kelp.IamSessionKey;
import dev.kelpfs.wire.kelp.IamSessionKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Reads users, groups, roles, service accounts and policies from the filer, where each is one JSON file.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
record IdentityRecords(FileTree files) {
    static final EntryPath IDENTITIES = RecordKind.USERS.directory();
    static final String SUFFIX = ".json";
    private static final EntryPath POLICIES = RecordKind.POLICIES.directory();
    private static final EntryPath GROUPS = RecordKind.GROUPS.directory();
    private static final EntryPath ROLES = RecordKind.ROLES.directory();
    private static final EntryPath SESSION_KEYS = EntryPath.parse("/etc/iam/session-keys.json");
    private static final EntryPath SERVICE_ACCOUNTS = RecordKind.SERVICE_ACCOUNTS.directory();
    /** The file that holds legacy policies and the inline policies of users and groups. */
    static final EntryPath INLINE = EntryPath.parse("/etc/iam/policies.json");

    static final List<EntryPath> DIRECTORIES =
            List.of(IDENTITIES, POLICIES, GROUPS, ROLES, SERVICE_ACCOUNTS, INLINE.parent());
    private static final Logger LOG = LoggerFactory.getLogger(IdentityRecords.class);

    /** Reads all stored records. Invalid files and unparsable policies are logged and skipped. */
    StoredIam read() throws IOException {
        S3ApiConfiguration.Builder all = S3ApiConfiguration.newBuilder();
        Map<String, IamDetails> users = new HashMap<>();
        for (Entry file : list(files, IDENTITIES)) {
            Identity.Builder user = all.addIdentitiesBuilder();
            merge(IDENTITIES, file, user);
            users.put(user.getName(), IamFiles.details(file));
        }
        List<IamRole> roles = new ArrayList<>();
        Map<String, IamDetails> roleDetails = new HashMap<>();
        for (Entry file : list(files, ROLES)) {
            IamRole.Builder role = IamRole.newBuilder();
            merge(ROLES, file, role);
            if (role.getName().isEmpty()) continue;
            roles.add(role.build());
            roleDetails.put(role.getName(), IamFiles.details(file));
        }
        for (Entry file : list(files, GROUPS)) merge(GROUPS, file, all.addGroupsBuilder());
        Map<String, String> limits = new HashMap<>();
        for (Entry file : list(files, SERVICE_ACCOUNTS)) {
            ServiceAccount.Builder account = all.addServiceAccountsBuilder();
            merge(SERVICE_ACCOUNTS, file, account);
            String limit = IamFiles.details(file).getSessionPolicy();
            if (!limit.isEmpty()) limits.put(account.getId(), limit);
        }
        for (Entry file : list(files, POLICIES)) {
            String name = file.getName().substring(0, file.getName().length() - SUFFIX.length());
            add(all, name, files.text(file));
        }
        Optional<Entry> inline = files.find(INLINE);
        if (inline.isPresent()) addInline(all, files.text(inline.get()));
        return new StoredIam(all.build(), roles, users, roleDetails, limits);
    }

    /** Returns the session signing keys; empty until the first session is issued. */
    IamSessionKeys sessionKeys() throws IOException {
        Optional<Entry> file = files.find(SESSION_KEYS);
        IamSessionKeys.Builder keys = IamSessionKeys.newBuilder();
        if (file.isPresent()) merge(SESSION_KEYS.parent(), file.get(), keys);
        return keys.build();
    }

    /**
     * Stores the initial session signing key, unless another gateway has already stored one.
     *
     * @return the keys now stored
     */
    IamSessionKeys createSessionKey(IamFiles all, IamSessionKey first) throws IOException {
        return all.change(transaction -> {
            if (transaction.exists(SESSION_KEYS)) return sessionKeys();
            IamSessionKeys keys = IamSessionKeys.newBuilder().addKeys(first).build();
            transaction.put(
                    SESSION_KEYS,
                    JsonFormat.printer().preservingProtoFieldNames().print(keys));
            return keys;
        });
    }

    private static void add(S3ApiConfiguration.Builder all, String name, String document) {
        all.addPoliciesBuilder().setName(name).setContent(document);
        Policy.storedForIdentity(document, problem -> LOG.error("cannot parse user policy {}: {}", name, problem));
    }

    /**
     * Adds the legacy and inline policies from {@code policies.json}. Inline policies get generated names that contain
     * a slash, so they cannot collide with other policy names.
     */
    private static void addInline(S3ApiConfiguration.Builder all, String json) throws IOException {
        JsonNode file;
        try {
            file = JsonTree.object(json);
        } catch (IllegalArgumentException e) {
            throw new IOException(INLINE + ": " + e.getMessage(), e);
        }
        file.path("policies").forEachEntry((name, document) -> {
            boolean isKnown = all.getPoliciesList().stream()
                    .anyMatch(policy -> policy.getName().equals(name));
            if (!isKnown) add(all, name, document.toString());
        });
        for (Identity.Builder user : all.getIdentitiesBuilderList()) {
            file.path("inlinePolicies").path(user.getName()).forEachEntry((name, document) -> {
                add(all, "user/" + user.getName() + "/" + name, document.toString());
                user.addPolicyNames("user/" + user.getName() + "/" + name);
            });
        }
        for (Group.Builder group : all.getGroupsBuilderList()) {
            file.path("groupInlinePolicies").path(group.getName()).forEachEntry((name, document) -> {
                add(all, "group/" + group.getName() + "/" + name, document.toString());
                group.addPolicyNames("group/" + group.getName() + "/" + name);
            });
        }
    }

    /** Returns the files of the records in a directory. */
    static List<Entry> list(FileApi files, EntryPath directory) throws IOException {
        List<Entry> found = new ArrayList<>();
        files.list(directory, NameRange.ALL, entry -> !entry.getName().endsWith(SUFFIX) || found.add(entry));
        return found;
    }

    private void merge(EntryPath directory, Entry file, Message.Builder record) throws IOException {
        try {
            JsonFormat.parser().ignoringUnknownFields().merge(files.text(file), record);
        } catch (InvalidProtocolBufferException e) {
            record.clear();
            LOG.error("ignoring invalid file {}: {}", directory.child(file.getName()), e.getMessage());
        }
    }
}
