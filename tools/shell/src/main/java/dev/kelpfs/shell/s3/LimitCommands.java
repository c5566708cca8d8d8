package dev.kelpfs.shell.s3;

import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.PathRules;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.admin.files.SharedSettings;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.CollectionTotals;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FilerConf;
import dev.kelpfs.wire.kelp.HeldUsage;
import dev.kelpfs.wire.s3.S3CircuitBreakerConfig;
import dev.kelpfs.wire.s3.S3CircuitBreakerOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Commands for quotas, incomplete multipart uploads and request limits. */
public final class LimitCommands {
    private static final String CIRCUIT_BREAKER_FILE = "/etc/s3/circuit_breaker.json";
    private static final int CIRCUIT_BREAKER_FILE_MODE = 0644;
    private static final Flag NAME = Flag.text("name", "", "bucket name");
    private static final List<String> ACTIONS = List.of("Read", "Write", "List", "Tagging", "Admin");

    private LimitCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("s3.bucket.quota", "show or set a bucket's quota")
                        .description("Sets the maximum size of a bucket. Kelp gateways reject writes that would exceed"
                                + " it.\nExample: s3.bucket.quota -name=pictures -op=set -sizeMB=1024")
                        .flags(
                                NAME,
                                Flag.text("op", "get", "get, set, remove, enable or disable"),
                                Flag.integer("sizeMB", 0, "quota in MiB"))
                        .mutatesOnlyWith("op")
                        .runs(LimitCommands::quota),
                ShellCommand.named("s3.bucket.quota.enforce", "enforce bucket quotas for SeaweedFS gateways")
                        .description("SeaweedFS gateways do not check quotas themselves. This command marks buckets"
                                + " that are over quota as\nread-only, and makes the others writable again.")
                        .flags(Flag.toggle("apply", false, "save the changes"))
                        .runs(LimitCommands::enforce),
                ShellCommand.named("s3.clean.uploads", "delete incomplete multipart uploads")
                        .description(
                                "Deletes multipart uploads that were started more than -timeAgo ago and never completed.")
                        .flags(Flag.duration("timeAgo", "24h", "minimum age of the uploads to delete"))
                        .runs(LimitCommands::cleanUploads),
                ShellCommand.named("s3.circuitBreaker", "limit concurrent requests")
                        .description("Limits the number of concurrent requests, or their total body size, on the"
                                + " gateways. Excess requests get 503 SlowDown.\nExample: s3.circuitBreaker -global"
                                + " -type=Count -actions=Read,Write -values=500,200 -apply")
                        .flags(
                                Flag.toggle("global", false, "apply the limits across all buckets combined"),
                                Flag.text("buckets", "", "apply the limits to each of these comma-separated buckets"),
                                Flag.text(
                                        "type",
                                        "Count",
                                        "limit type: Count (number of requests) or MB (total body size)"),
                                Flag.text("actions", "", "actions to limit, e.g. Read,Write"),
                                Flag.text("values", "", "comma-separated limits, one per action"),
                                Flag.toggle("disable", false, "disable the limits"),
                                Flag.toggle(
                                        "delete", false, "delete the limits; without other flags, delete all of them"),
                                Flag.toggle("apply", false, "save the changes"))
                        .runs(LimitCommands::circuitBreaker));
    }

    private static void quota(CommandRun run) throws CommandException, IOException {
        Buckets buckets = Buckets.of(run.admin());
        Entry bucket = buckets.required(run.required("name"));
        String operation = run.flags().isExplicitlySet("sizeMB") && !run.flags().isExplicitlySet("op")
                ? "set"
                : run.flags().text("op");
        long quota = operation.equals("get")
                ? bucket.getQuota()
                : buckets.changeQuota(
                        bucket.getName(), quotaChange(operation, run.flags().integer("sizeMB")));
        run.out().println("bucket quota: " + (Math.abs(quota) >> 20) + "MiB" + (quota < 0 ? " (disabled)" : ""));
    }

    private static LongUnaryOperator quotaChange(String operation, long sizeMb) throws CommandException {
        if (operation.equals("set") && (sizeMb <= 0 || sizeMb > Long.MAX_VALUE >> 20))
            throw new CommandException(
                    "-sizeMB must be greater than 0 and below 2^43; use -op=remove to remove the quota");
        return switch (operation) {
            case "set" -> _ -> sizeMb << 20;
            case "remove" -> _ -> 0;
            case "enable" -> Math::abs;
            case "disable" -> old -> -Math.abs(old);
            default -> throw new CommandException("-op must be get, set, remove, enable or disable, got " + operation);
        };
    }

    private static void enforce(CommandRun run) throws CommandException, IOException {
        Buckets buckets = Buckets.of(run.admin());
        Function<String, CollectionTotals> sizes = BucketCommands.sizes(run);
        FilerConf before = PathRules.read(buckets.filer());
        Map<String, Long> held = RecoveryClient.of(run.admin()).statusIfSupported().getHeldList().stream()
                .collect(Collectors.toMap(HeldUsage::getBucket, HeldUsage::getBytes));
        Map<String, Boolean> changed = new LinkedHashMap<>();
        for (Entry bucket : buckets.all()) {
            if (bucket.getQuota() <= 0) continue;
            long used =
                    Math.max(0, sizes.apply(bucket.getName()).liveBytes() - held.getOrDefault(bucket.getName(), 0L));
            String prefix = buckets.path(bucket.getName()) + "/";
            boolean isFull = used > bucket.getQuota();
            if (PathRules.rule(before, prefix).getReadOnly() == isFull) continue;
            changed.put(prefix, isFull);
            run.out()
                    .println(bucket.getName() + "\tsize:" + used + "\tquota:" + bucket.getQuota() + "\t"
                            + (isFull ? "read-only" : "writable"));
        }
        if (!changed.isEmpty() && run.flags().isOn("apply")) {
            PathRules.setReadOnly(buckets.filer(), changed);
        } else if (!changed.isEmpty()) {
            run.err().println("dry run: no changes saved; use -apply to save them");
        }
    }

    private static void cleanUploads(CommandRun run) throws IOException {
        Buckets buckets = Buckets.of(run.admin());
        long before = run.admin().clock().instant().getEpochSecond()
                - run.flags().duration("timeAgo").toSeconds();
        for (Entry bucket : buckets.all()) {
            String directory = buckets.path(bucket.getName()) + "/.uploads";
            new EntryWalk(buckets.filer()).children(directory, "", (_, upload) -> {
                if (upload.getAttributes().getCrtime() > before) return;
                buckets.filer().delete(directory, upload.getName(), true);
                run.out().println("deleted " + directory + "/" + upload.getName());
            });
        }
    }

    private static void circuitBreaker(CommandRun run) throws CommandException, IOException {
        boolean isScoped =
                run.flags().isOn("global") || !run.flags().text("buckets").isEmpty();
        if (!isScoped && Stream.of("actions", "values", "type", "disable").anyMatch(run.flags()::isExplicitlySet)) {
            throw new CommandException("specify the scope of the limits: -global, -buckets, or both");
        }
        boolean isChanging = isScoped || run.flags().isOn("delete");
        boolean applies = isChanging && run.flags().isOn("apply");
        SharedSettings file = new SharedSettings(run.filer(), CIRCUIT_BREAKER_FILE, CIRCUIT_BREAKER_FILE_MODE);
        byte[][] limits = new byte[1][];
        if (applies) file.change(current -> limits[0] = limits(run, current));
        else limits[0] = limits(run, file.read());
        run.out().println(new String(limits[0], StandardCharsets.UTF_8));
        if (isChanging && !applies) run.err().println("dry run: no changes saved; use -apply to save them");
    }

    /**
     * Returns the circuit breaker configuration with the command's changes applied.
     *
     * @param current the stored JSON; empty if no limits are configured
     */
    private static byte[] limits(CommandRun run, byte[] current) throws CommandException, IOException {
        S3CircuitBreakerConfig.Builder limits = S3CircuitBreakerConfig.newBuilder();
        if (current.length > 0)
            JsonFormat.parser().ignoringUnknownFields().merge(new String(current, StandardCharsets.UTF_8), limits);
        boolean isGlobal = run.flags().isOn("global");
        List<String> buckets = run.flags().list("buckets");
        boolean deletes = run.flags().isOn("delete");
        if (deletes && !isGlobal && buckets.isEmpty()) limits.clear();
        if (isGlobal && deletes && !run.flags().isExplicitlySet("actions")) limits.clearGlobal();
        else if (isGlobal) limits.setGlobal(changed(run, limits.getGlobal()));
        for (String bucket : buckets) {
            limits.putBuckets(
                    bucket,
                    changed(run, limits.getBucketsOrDefault(bucket, S3CircuitBreakerOptions.getDefaultInstance())));
        }
        // Per-bucket limits take effect only if the global circuit breaker is enabled.
        if (limits.getBucketsCount() > 0 && !limits.hasGlobal())
            limits.getGlobalBuilder().setEnabled(true);
        if (!buckets.isEmpty()
                && !limits.getGlobal().getEnabled()
                && !deletes
                && !run.flags().isOn("disable")) {
            throw new CommandException(
                    "all limits were disabled with -global -disable; use -global -delete to undo that");
        }
        return JsonFormat.printer().print(limits).getBytes(StandardCharsets.UTF_8);
    }

    private static S3CircuitBreakerOptions changed(CommandRun run, S3CircuitBreakerOptions old)
            throws CommandException {
        if (run.flags().isOn("disable"))
            return old.toBuilder().setEnabled(false).build();
        List<String> actions = run.flags().list("actions");
        List<String> values = run.flags().list("values");
        String type = run.flags().text("type");
        if (!type.equals("Count") && !type.equals("MB"))
            throw new CommandException("-type must be Count or MB, got " + type);
        boolean deletes = run.flags().isOn("delete");
        if (deletes && actions.isEmpty()) return S3CircuitBreakerOptions.getDefaultInstance();
        if (actions.isEmpty() || (!deletes && actions.size() != values.size())) {
            throw new CommandException("specify -actions and the same number of -values");
        }
        S3CircuitBreakerOptions.Builder changed = old.toBuilder().setEnabled(!deletes || old.getEnabled());
        for (int i = 0; i < actions.size(); i++) {
            if (!ACTIONS.contains(actions.get(i)))
                throw new CommandException("-actions must be a subset of " + ACTIONS + ", got " + actions.get(i));
            String key = actions.get(i) + ":" + type;
            if (deletes && !old.containsActions(key)) throw new CommandException("limit " + key + " not found");
            if (deletes) changed.removeActions(key);
            else changed.putActions(key, value(values.get(i), type));
        }
        return changed.build();
    }

    /** Parses a limit value into a request count or, for type MB, a byte count. */
    private static long value(String text, String type) throws CommandException {
        if (!text.matches("[1-9][0-9]{0,11}"))
            throw new CommandException("-values must be positive integers, got " + text);
        return type.equals("MB") ? Long.parseLong(text) << 20 : Long.parseLong(text);
    }
}
