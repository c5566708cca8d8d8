package dev.kelpfs.console.why;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.console.cluster.Sizes;
import dev.kelpfs.console.html.Amounts;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.why.Check.Remedy;
import dev.kelpfs.console.work.JobPages;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.setting.PolicyHandlers;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.topology.ClusterTopology;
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
 * Finds what keeps somebody from writing to a path. The checks are those that a write meets, in their order; the last one asks the master
 * for
 * a place for data, as a write does. Nothing is stored.
 */
public final class WriteChecks {
    private static final EntryPath RULES = EntryPath.parse("/etc/seaweedfs/filer.conf");

    private static final Remedy SERVERS = new Remedy.Open("See the servers", "servers");

    /** The user that unsigned requests count as, if somebody has made it. */
    private static final String NOBODY = "anonymous";

    private final FileTree files;
    private final Supplier<Identities> identities;
    private final MasterRpc masters;

    public WriteChecks(FileTree files, Supplier<Identities> identities, MasterRpc masters) {
        this.files = files;
        this.identities = identities;
        this.masters = masters;
    }

    /** A request that was refused within the last hour, by its id. */
    public Optional<RefusedRequest> refused(String id) throws IOException {
        return RefusedRequest.find(files, id);
    }

    /** @param path of a file or directory, as in {@code /buckets/pictures/a.jpg} @param user empty to leave rights out */
    public List<Check> of(EntryPath path, String user) throws IOException {
        List<Check> checks = new ArrayList<>();
        Optional<String> bucket = bucket(path);
        Optional<Entry> entry = Optional.empty();
        if (bucket.isPresent()) {
            entry = files.find(files.buckets().child(bucket.get()));
            checks.add(entry.isPresent() ? Check.good("Is the bucket there?", bucket.get() + " is there")
                    : Check.bad("Is the bucket there?", "there is no bucket " + bucket.get(), "Create it, or correct the name")
                    .with(new Remedy.Open("See the buckets", "buckets")));
            if (entry.isEmpty()) return checks;
        }
        if (!user.isEmpty()) checks.addAll(rights(path, bucket, entry, user));
        PathConf rule = rule(path);
        checks.add(changeable(rule));
        if (entry.isPresent()) checks.add(quota(entry.get()));
        checks.add(place(bucket.orElse(rule.getCollection()), rule));
        return checks;
    }

    /** The checks for a refused request, as it would be decided now. */
    public List<Check> of(RefusedRequest refused) throws IOException {
        if (!refused.who().isEmpty()) return of(refused.path(), refused.who());
        if (identities.get().named(NOBODY).isPresent()) return of(refused.path(), NOBODY);
        List<Check> checks = new ArrayList<>(of(refused.path(), ""));
        Optional<String> bucket = bucket(refused.path());
        Optional<Entry> entry = bucket.isEmpty() ? Optional.empty() : files.find(files.buckets().child(bucket.get()));
        PolicyRequest unsigned = new PolicyRequest(List.of("*"), "s3:PutObject", "arn:aws:s3:::" + bucket.orElse("") + "/x",
                name -> List.of());
        if (bucketPolicy(entry).filter(policy -> policy.decide(unsigned) == Decision.ALLOW).isEmpty()) {
            checks.addFirst(Check.bad("Did it come with a key?", "it was not signed with an access key that is known",
                    "Sign requests with a key, which Users has, or let everybody write by a policy of the bucket")
                    .with(new Remedy.Open("See the users", "users")));
        }
        return checks;
    }

    private static Check changeable(PathConf rule) {
        String question = "Do the rules of the path allow changes?";
        if (!rule.getReadOnly()) return Check.good(question, "no rule is read-only");
        String prefix = rule.getLocationPrefix();
        Check found = Check.bad(question, "the rule for " + prefix + " is read-only",
                "fs.configure -locationPrefix=" + prefix + " -readOnly=false -apply");
        return prefix.matches(JobPages.PATH) ? found.with(new Remedy.Run("Allow changes there", "writable-path", "path", prefix)) : found;
    }

    private static Remedy settings(String bucket) {
        return new Remedy.Open("Settings of " + bucket, PageLinks.to("bucket", "name", bucket));
    }

    private static Remedy rights(String user) {
        return new Remedy.Open("Rights of " + user, PageLinks.to("user", "name", user));
    }

    private Optional<String> bucket(EntryPath path) {
        String buckets = files.buckets() + "/";
        return (path + "/").startsWith(buckets) && !path.equals(files.buckets())
                ? Optional.of(path.toString().substring(buckets.length()).split("/", 2)[0]) : Optional.empty();
    }

    private List<Check> rights(EntryPath path, Optional<String> bucket, Optional<Entry> entry, String user) {
        Optional<Identity> found = identities.get().named(user);
        if (found.isEmpty()) {
            return List.of(Check.bad("Is the user known?", "there is no user " + user + ", or it is disabled", "See Users")
                    .with(new Remedy.Open("See the users", "users")));
        }
        Check known = Check.good("Is the user known?", user + " is known and enabled");
        if (bucket.isEmpty()) return List.of(known);
        String key = path.toString().substring(files.buckets().child(bucket.get()).toString().length()).replaceFirst("^/", "");
        Identity identity = found.get();
        PolicyRequest request = new PolicyRequest(identities.get().principals(identity, false), "s3:PutObject",
                "arn:aws:s3:::" + bucket.get() + "/" + (key.isEmpty() ? "x" : key), name -> List.of());
        String question = "Do the policies allow it?";
        Optional<Policy.Reason> own = identity.explain(request);
        Optional<Policy.Reason> ofBucket = bucketPolicy(entry).flatMap(policy -> policy.explain(request));
        Optional<Policy.Reason> denial = List.of(own, ofBucket).stream().flatMap(Optional::stream)
                .filter(reason -> reason.decision() == Decision.DENY).findFirst();
        if (denial.isPresent()) {
            return List.of(known, Check.bad(question, "denied by " + denial.get(), "Change that statement")
                    .with(denial.equals(own) ? rights(user) : settings(bucket.get())));
        }
        boolean isForeign = entry.isPresent() && identities.get().isForeign(identity, ObjectAttributes.owner(entry.get()));
        if (isForeign && ofBucket.isEmpty()) {
            return List.of(known, Check.bad(question, "the bucket is of another account, and its policy does not let " + user + " write",
                    "Allow s3:PutObject to " + identity.principal().arn() + " in the policy of the bucket")
                            .with(settings(bucket.get())));
        }
        Optional<Policy.Reason> permit = isForeign ? own : own.or(() -> ofBucket);
        if (permit.isPresent()) return List.of(known, Check.good(question, "allowed by " + permit.get()));
        if (identity.isAllowed(ActionKind.WRITE, bucket.get(), key)) return List.of(known, Check.good(question, "the actions of " + user
                + " have Write"));
        return List.of(known, Check.bad(question, "nothing allows " + user + " to write here",
                "Give the user a policy that allows s3:PutObject on arn:aws:s3:::" + bucket.get() + "/*").with(rights(user)));
    }

    private static Optional<Policy> bucketPolicy(Optional<Entry> bucket) {
        ByteString document = bucket.map(entry -> entry.getExtendedOrDefault(PolicyHandlers.ATTRIBUTE, ByteString.EMPTY))
                .orElse(ByteString.EMPTY);
        return document.isEmpty() ? Optional.empty()
                : Optional.of(Policy.stored(document.toStringUtf8(), problem -> { }).named("the bucket"));
    }

    /** The settings of the longest prefix, which decide. */
    private PathConf rule(EntryPath path) throws IOException {
        Optional<Entry> file = files.find(RULES);
        if (file.isEmpty()) return PathConf.getDefaultInstance();
        FilerConf.Builder rules = FilerConf.newBuilder();
        try (InputStream content = files.open(file.get().getChunksList(), 0, EntryContent.size(file.get()))) {
            byte[] text = file.get().getContent().isEmpty() ? content.readAllBytes() : file.get().getContent().toByteArray();
            JsonFormat.parser().ignoringUnknownFields().merge(new String(text, UTF_8), rules);
        } catch (InvalidProtocolBufferException damaged) {
            throw new IOException(RULES + " holds no rules: " + damaged.getMessage(), damaged);
        }
        return rules.getLocationsList().stream().filter(rule -> path.toString().startsWith(rule.getLocationPrefix())
                        || (path + "/").equals(rule.getLocationPrefix()))
                .max(Comparator.comparing((PathConf rule) -> rule.getReadOnly())
                        .thenComparingInt(rule -> rule.getLocationPrefix().length()))
                .orElse(PathConf.getDefaultInstance());
    }

    private Check quota(Entry bucket) {
        String question = "Is there room in the quota?";
        if (bucket.getQuota() <= 0) return Check.good(question, "the bucket has none");
        long used;
        try {
            used = Sizes.ofCollection(ClusterTopology.ask(masters), bucket.getName());
        } catch (ServerCallException silent) {
            return Check.unknown(question, "the masters do not say how large the bucket is: " + silent.getMessage());
        }
        String of = Amounts.bytes(used) + " of " + Amounts.bytes(bucket.getQuota()) + " are used";
        return used < bucket.getQuota() ? Check.good(question, of)
                : Check.bad(question, of, "Delete objects, or s3.bucket.quota -name=" + bucket.getName() + " -sizeMB=… raises it")
                        .with(settings(bucket.getName()));
    }

    private Check place(String collection, PathConf rule) {
        String question = "Is there a place for the data?";
        AssignRequest request = AssignRequest.newBuilder().setCount(1).setCollection(collection).setReplication(rule.getReplication())
                .setTtl(rule.getTtl()).setDiskType(rule.getDiskType()).setDataCenter(rule.getDataCenter()).setRack(rule.getRack()).build();
        try {
            AssignResponse answer = masters.ask("place for data", MasterRpc.SHORT, stub -> stub.assign(request));
            if (answer.getError().isEmpty()) {
                return Check.good(question, "volume " + answer.getFid().split(",")[0] + " on " + answer.getLocation().getUrl()
                        + " takes it");
            }
            return Check.bad(question, cause(answer.getError()), "See Servers and Volumes").with(SERVERS);
        } catch (ServerCallException refused) {
            return Check.bad(question, cause(String.valueOf(refused.getMessage())), "See Servers and Volumes").with(SERVERS);
        }
    }

    /** Without the words of clients of SeaweedFS before it, as in {@code failed to find writable volumes for …: error: no room}. */
    private static String cause(String message) {
        return message.substring(message.lastIndexOf("error: ") + (message.contains("error: ") ? "error: ".length() : 1));
    }
}
