package dev.kelpfs.console.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.console.bucket.SettingsTab;
import dev.kelpfs.console.cluster.Check.Remedy;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.repair.cluster.CollectionTotals;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.setting.PolicyHandlers;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FilerConf;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Diagnoses why a user cannot write to a path. Runs the same checks as a real write, in the same order; the last one
 * requests a volume assignment from the master. No data is written.
 */
public final class WriteChecks {
    private static final EntryPath RULES = EntryPath.parse("/etc/seaweedfs/filer.conf");

    private static final Remedy SERVERS = new Remedy.Open("View servers", "servers");

    /** The identity used for unsigned requests, if it is configured. */
    private static final String ANONYMOUS = "anonymous";

    private final FileTree files;
    private final Supplier<Identities> identities;
    private final MasterRpc masters;

    public WriteChecks(FileTree files, Supplier<Identities> identities, MasterRpc masters) {
        this.files = files;
        this.identities = identities;
        this.masters = masters;
    }

    /** Looks up a request that was rejected within the last hour. */
    public Optional<RejectedRequest> rejected(String id) throws IOException {
        return RejectedRequest.find(files, id);
    }

    /**
     * Runs the checks for a path.
     *
     * @param path a file or directory, e.g. {@code /buckets/photos/a.jpg}
     * @param user the user; empty to skip the permission checks
     */
    public List<Check> of(EntryPath path, String user) throws IOException {
        List<Check> checks = new ArrayList<>();
        Optional<String> bucket = bucket(path);
        Optional<Entry> entry = Optional.empty();
        if (bucket.isPresent()) {
            entry = files.find(files.buckets().child(bucket.get()));
            checks.add(
                    entry.isPresent()
                            ? Check.good("Bucket exists", "bucket " + bucket.get() + " found")
                            : Check.bad(
                                            "Bucket exists",
                                            "bucket " + bucket.get() + " does not exist",
                                            "Create the bucket, or check the name")
                                    .with(new Remedy.Open("View buckets", "buckets")));
            if (entry.isEmpty()) return checks;
        }
        if (!user.isEmpty()) checks.addAll(permissions(path, bucket, entry, user));
        PathConf rule = rule(path);
        checks.add(writable(rule));
        if (entry.isPresent()) checks.add(quota(entry.get()));
        checks.add(assignment(bucket.orElse(rule.getCollection()), rule));
        return checks;
    }

    /** Runs the checks for a rejected request against the current state. */
    public List<Check> of(RejectedRequest rejected) throws IOException {
        if (!rejected.who().isEmpty()) return of(rejected.path(), rejected.who());
        if (identities.get().named(ANONYMOUS).isPresent()) return of(rejected.path(), ANONYMOUS);
        List<Check> checks = new ArrayList<>(of(rejected.path(), ""));
        Optional<String> bucket = bucket(rejected.path());
        Optional<Entry> entry =
                bucket.isEmpty() ? Optional.empty() : files.find(files.buckets().child(bucket.get()));
        PolicyRequest unsigned = new PolicyRequest(
                List.of("*"), "s3:PutObject", "arn:aws:s3:::" + bucket.orElse("") + "/x", name -> List.of());
        if (bucketPolicy(entry)
                .filter(policy -> policy.decide(unsigned) == Decision.ALLOW)
                .isEmpty()) {
            checks.addFirst(Check.bad(
                            "Request is authenticated",
                            "the request was not signed with a valid access key",
                            "Sign requests with an access key (see Users), or allow anonymous writes in the bucket"
                                    + " policy")
                    .with(new Remedy.Open("View users", "users")));
        }
        return checks;
    }

    private static Check writable(PathConf rule) {
        String question = "Path is writable";
        if (!rule.getReadOnly()) return Check.good(question, "no read-only rule applies");
        String prefix = rule.getLocationPrefix();
        Check found = Check.bad(
                question,
                "a path rule makes " + prefix + " read-only",
                "Run fs.configure -locationPrefix=" + prefix + " -readOnly=false -apply in weed shell");
        return found.with(new Remedy.Run("Make path writable", "writable-path", "path", prefix));
    }

    private static Remedy settings(String bucket) {
        return new Remedy.Open("Bucket settings for " + bucket, SettingsTab.ACCESS.link(bucket));
    }

    private static Remedy permissions(String user) {
        return new Remedy.Open("Permissions for " + user, PageLinks.to("user", "name", user));
    }

    private Optional<String> bucket(EntryPath path) {
        String buckets = files.buckets() + "/";
        return (path + "/").startsWith(buckets) && !path.equals(files.buckets())
                ? Optional.of(path.toString().substring(buckets.length()).split("/", 2)[0])
                : Optional.empty();
    }

    private List<Check> permissions(EntryPath path, Optional<String> bucket, Optional<Entry> entry, String user) {
        Optional<Identity> found = identities.get().named(user);
        if (found.isEmpty()) {
            return List.of(
                    Check.bad("User exists", "user " + user + " does not exist or is disabled", "Check the Users page")
                            .with(new Remedy.Open("View users", "users")));
        }
        Check known = Check.good("User exists", "user " + user + " exists and is enabled");
        if (bucket.isEmpty()) return List.of(known);
        String key = path.toString()
                .substring(files.buckets().child(bucket.get()).toString().length())
                .replaceFirst("^/", "");
        Identity identity = found.get();
        PolicyRequest request = new PolicyRequest(
                identities.get().principals(identity, false),
                "s3:PutObject",
                "arn:aws:s3:::" + bucket.get() + "/" + (key.isEmpty() ? "x" : key),
                name -> List.of());
        String question = "Policies allow the write";
        Optional<Policy.Reason> own = identity.explain(request);
        Optional<Policy.Reason> fromBucketPolicy = bucketPolicy(entry).flatMap(policy -> policy.explain(request));
        Optional<Policy.Reason> denial = List.of(own, fromBucketPolicy).stream()
                .flatMap(Optional::stream)
                .filter(reason -> reason.decision() == Decision.DENY)
                .findFirst();
        if (denial.isPresent()) {
            return List.of(
                    known,
                    Check.bad(question, "explicitly denied by " + denial.get(), "Edit or remove that statement")
                            .with(denial.equals(own) ? permissions(user) : settings(bucket.get())));
        }
        boolean isCrossAccount =
                entry.isPresent() && identities.get().isCrossAccount(identity, ObjectAttributes.owner(entry.get()));
        if (isCrossAccount && fromBucketPolicy.isEmpty()) {
            return List.of(
                    known,
                    Check.bad(
                                    question,
                                    "the bucket belongs to another account, and its policy does not allow " + user
                                            + " to write",
                                    "Grant s3:PutObject to "
                                            + identity.principal().arn() + " in the bucket policy")
                            .with(settings(bucket.get())));
        }
        Optional<Policy.Reason> permit = isCrossAccount ? own : own.or(() -> fromBucketPolicy);
        if (permit.isPresent()) return List.of(known, Check.good(question, "allowed by " + permit.get()));
        if (identity.isAllowed(ActionKind.WRITE, bucket.get(), key))
            return List.of(known, Check.good(question, "user " + user + " has Write permission"));
        return List.of(
                known,
                Check.bad(
                                question,
                                "no policy allows " + user + " to write here",
                                "Attach a policy that allows s3:PutObject on arn:aws:s3:::" + bucket.get() + "/*")
                        .with(permissions(user)));
    }

    private static Optional<Policy> bucketPolicy(Optional<Entry> bucket) {
        ByteString document = bucket.map(
                        entry -> entry.getExtendedOrDefault(PolicyHandlers.ATTRIBUTE, ByteString.EMPTY))
                .orElse(ByteString.EMPTY);
        return document.isEmpty()
                ? Optional.empty()
                : Optional.of(Policy.stored(document.toStringUtf8(), problem -> {})
                        .named("for bucket " + bucket.orElseThrow().getName()));
    }

    /** Returns the matching path rule. Read-only rules take precedence, then the longest prefix. */
    private PathConf rule(EntryPath path) throws IOException {
        Optional<Entry> file = files.find(RULES);
        if (file.isEmpty()) return PathConf.getDefaultInstance();
        FilerConf.Builder rules = FilerConf.newBuilder();
        try (InputStream content = files.open(file.get().getChunksList(), 0, EntryContent.size(file.get()))) {
            byte[] text = file.get().getContent().isEmpty()
                    ? content.readAllBytes()
                    : file.get().getContent().toByteArray();
            JsonFormat.parser().ignoringUnknownFields().merge(new String(text, UTF_8), rules);
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("cannot parse the rules in " + RULES + ": " + e.getMessage(), e);
        }
        return rules.getLocationsList().stream()
                .filter(rule -> path.toString().startsWith(rule.getLocationPrefix())
                        || (path + "/").equals(rule.getLocationPrefix()))
                .max(Comparator.comparing((PathConf rule) -> rule.getReadOnly())
                        .thenComparingInt(rule -> rule.getLocationPrefix().length()))
                .orElse(PathConf.getDefaultInstance());
    }

    private Check quota(Entry bucket) {
        String question = "Bucket is within quota";
        if (bucket.getQuota() <= 0) return Check.good(question, "no quota is set");
        long used;
        try {
            used = CollectionTotals.of(CollectionTotals.byName(masters.clusterWithUsage()), bucket.getName())
                    .liveBytes();
        } catch (ServerCallException e) {
            return Check.unknown(question, "cannot get the bucket size from the masters: " + e.getMessage());
        }
        String usage = Amounts.bytes(used) + " of " + Amounts.bytes(bucket.getQuota()) + " used";
        return used < bucket.getQuota()
                ? Check.good(question, usage)
                : Check.bad(
                                question,
                                "the bucket has reached its quota (" + usage + ")",
                                "Delete objects, or raise the quota with s3.bucket.quota -name=" + bucket.getName()
                                        + " -sizeMB=… in weed shell")
                        .with(new Remedy.Open(
                                "Quota of " + bucket.getName(), SettingsTab.QUOTA.link(bucket.getName())));
    }

    private Check assignment(String collection, PathConf rule) {
        String question = "A writable volume is available";
        AssignRequest request = AssignRequest.newBuilder()
                .setCount(1)
                .setCollection(collection)
                .setReplication(rule.getReplication())
                .setTtl(rule.getTtl())
                .setDiskType(rule.getDiskType())
                .setDataCenter(rule.getDataCenter())
                .setRack(rule.getRack())
                .build();
        try {
            AssignResponse response =
                    masters.callLeader("volume assignment", MasterRpc.SHORT_TIMEOUT, stub -> stub.assign(request));
            if (response.getError().isEmpty()) {
                return Check.good(
                        question,
                        "assigned to volume " + response.getFid().split(",")[0] + " on "
                                + response.getLocation().getUrl());
            }
            return Check.bad(question, cause(response.getError()), "Check the Servers and Volumes pages")
                    .with(SERVERS);
        } catch (ServerCallException e) {
            return Check.bad(question, cause(String.valueOf(e.getMessage())), "Check the Servers and Volumes pages")
                    .with(SERVERS);
        }
    }

    /**
     * Strips the SeaweedFS-style prefix from a message such as
     * {@code failed to find writable volumes for …: error: no space}.
     */
    private static String cause(String message) {
        return message.substring(
                message.lastIndexOf("error: ") + (message.contains("error: ") ? "error: ".length() : 1));
    }
}
