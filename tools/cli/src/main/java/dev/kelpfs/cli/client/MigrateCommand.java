package dev.kelpfs.cli.client;

import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.EnvironmentKeys;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.migrate.Endpoint;
import dev.kelpfs.migrate.Migration;
import dev.kelpfs.migrate.Report;
import dev.kelpfs.migrate.Report.Count;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code weed migrate} command. Source: docs/moving-from-minio.md, Steps. */
public final class MigrateCommand {
    private static final int MAX_CONCURRENCY = 256;

    public static final Command COMMAND = Command.named(
                    "migrate", "copy buckets and users from MinIO or another S3 store")
            .example("-from=http://minio:9000 -iam=minio-iam-info.zip")
            .description("""
                Copies all buckets while the source stays in use: objects with their metadata, tags and retention, all
                versions and delete markers with their IDs, times and ETags, and bucket settings. Content is verified by
                checksum before it is stored. Run it again to resume or to catch up; the source is never changed.
                Lists what it could not carry over, and then exits with 1.""")
            .flags(
                    Flag.text("from", "", "URL of the source, such as http://minio:9000"),
                    Flag.text("from.accessKey", "", "access key for the source; defaults to MINIO_ROOT_USER")
                            .secret(),
                    Flag.text("from.secretKey", "", "secret key for the source; defaults to MINIO_ROOT_PASSWORD")
                            .secret(),
                    Flag.text("from.region", "us-east-1", "region of the source"),
                    Flag.text("to", "http://localhost:8333", "URL of Kelp's S3 gateway"),
                    Flag.text(
                                    "to.accessKey",
                                    "",
                                    "an administrator's access key for Kelp; defaults to AWS_ACCESS_KEY_ID or MINIO_ROOT_USER")
                            .secret(),
                    Flag.text(
                                    "to.secretKey",
                                    "",
                                    "its secret key; defaults to AWS_SECRET_ACCESS_KEY or MINIO_ROOT_PASSWORD")
                            .secret(),
                    Flag.text("bucket", "", "buckets to copy, separated by commas; defaults to all"),
                    Flag.text(
                            "iam", "", "archive of mc admin cluster iam export, with users, keys, groups and policies"),
                    Flag.toggle("delete", false, "delete what an earlier run copied, if the source no longer has it"),
                    Flag.toggle(
                            "quick", false, "do not compare the tags and locks of versions that are already copied"),
                    Flag.toggle("verify", false, "also read every version from both sides and compare the content"),
                    Flag.text(
                                    "kmsKey",
                                    "",
                                    "name of the key in Kelp's KMS for SSE-KMS objects; if empty, they get SSE-S3")
                            .notSecret(),
                    Flag.integer("concurrency", 8, "number of objects to copy concurrently"),
                    Flag.duration("timeout", "1m", "how long a server may be silent before a request is repeated"),
                    OutputFormat.FLAG)
            .quiet()
            .runs(ToolRun.of(MigrateCommand::migrate));

    private MigrateCommand() {}

    private static boolean migrate(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        FlagValues flags = invocation.flags();
        OutputFormat format = OutputFormat.of(invocation);
        Map<String, String> environment = invocation.context().environment();
        if (flags.text("from").isEmpty())
            throw new InvalidArgumentsException(
                    "missing -from; specify the URL of the source, such as http://minio:9000");
        Optional<AccessKey> root;
        try {
            root = EnvironmentKeys.minio(environment, invocation.context().files());
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException(String.valueOf(e.getMessage()));
        }
        AccessKey sourceKey = key(flags, "from", root, EnvironmentKeys.MINIO_NAMES);
        AccessKey targetKey =
                key(flags, "to", EnvironmentKeys.aws(environment).or(() -> root), EnvironmentKeys.AWS_NAMES);
        Migration.Options options = new Migration.Options(
                (int) flags.integer("concurrency", 1, MAX_CONCURRENCY, InvalidArgumentsException::new),
                flags.isOn("delete"),
                flags.isOn("quick"),
                flags.isOn("verify"),
                flags.text("kmsKey"),
                invocation.context().clock());
        if (url(flags, "from").equals(url(flags, "to")))
            throw new InvalidArgumentsException("-from and -to are both " + flags.text("to"));
        Duration timeout = flags.duration("timeout");
        if (timeout.toSeconds() < 1 || timeout.toHours() > 24)
            throw new InvalidArgumentsException("-timeout must be between 1s and 24h");
        Ticker ticker = invocation.context().ticker();
        try (Endpoint source = new Endpoint(
                        url(flags, "from"),
                        flags.text("from.region"),
                        sourceKey.id(),
                        sourceKey.secret(),
                        timeout,
                        ticker);
                Endpoint target = new Endpoint(
                        url(flags, "to"), "us-east-1", targetKey.id(), targetKey.secret(), timeout, ticker)) {
            Migration migration = Migration.into(target, options, reporter(invocation, tool, format));
            if (!flags.text("iam").isEmpty()) {
                try (InputStream archive = Files.newInputStream(LocalPath.of(flags.text("iam")))) {
                    migration.importIdentities(archive, sourceKey.id());
                }
            }
            migration.copyBuckets(source, flags.list("bucket"));
            Report report = migration.report();
            invocation.context().out().println(format == OutputFormat.JSON ? json(report) : text(report, options));
            return report.get(Count.FAILED) == 0;
        }
    }

    private static AccessKey key(FlagValues flags, String side, Optional<AccessKey> fallback, String variables)
            throws InvalidArgumentsException {
        String id = flags.text(side + ".accessKey");
        String secret = flags.text(side + ".secretKey");
        if (!id.isEmpty() && !secret.isEmpty()) return new AccessKey(id, secret);
        if (id.isEmpty() && secret.isEmpty() && fallback.isPresent()) return fallback.get();
        throw new InvalidArgumentsException("missing the key for -" + side + "; set -" + side + ".accessKey and -"
                + side + ".secretKey, or " + variables);
    }

    private static URI url(FlagValues flags, String flag) throws InvalidArgumentsException {
        String text = flags.text(flag);
        if (text.matches("https?://([\\w.-]+|\\[[0-9A-Fa-f:]+])(:[0-9]{1,5})?/?")) {
            URI url = URI.create(text.replaceFirst("/$", ""));
            if (url.getHost() != null) return url;
        }
        throw new InvalidArgumentsException(
                "-" + flag + " must be a URL such as http://minio:9000, without a path or key, got "
                        + text.replaceFirst("//.*@", "//…@"));
    }

    /** Keeps the lines about buckets out of JSON output. */
    private static Reporter reporter(Invocation invocation, ToolRun tool, OutputFormat format) {
        return new Reporter() {
            @Override
            public void message(String text) {
                if (format == OutputFormat.TEXT) invocation.context().out().println(text);
            }

            @Override
            public void warning(String text) {
                tool.printMessage(text);
            }

            @Override
            public ProgressMeter progress(String label, String unit) {
                return invocation.progress(label, unit);
            }
        };
    }

    private static String text(Report report, Migration.Options options) {
        List<String> lines = new ArrayList<>();
        lines.add(
                report.get(Count.FAILED) == 0
                        ? "Migration complete."
                        : "Migration incomplete; see the lines that start with \"not migrated\".");
        lines.add(row("buckets", report.get(Count.BUCKETS)));
        lines.add(row("versions copied", report.get(Count.COPIED)) + " (" + report.get(Count.COPIED_BYTES) + " bytes)");
        Map<String, Count> optional = new LinkedHashMap<>();
        optional.put("already copied", Count.PRESENT);
        optional.put("tags or locks updated", Count.UPDATED);
        optional.put("deleted", Count.DELETED);
        optional.put(options.deletes() ? "only in Kelp" : "only in Kelp (see -delete)", Count.ONLY_IN_KELP);
        optional.put("users", Count.USERS);
        optional.put("service accounts", Count.SERVICE_ACCOUNTS);
        optional.put("groups", Count.GROUPS);
        optional.put("policies, with built-in ones", Count.POLICIES);
        optional.put("not migrated", Count.FAILED);
        optional.forEach((label, count) -> {
            if (report.get(count) > 0) lines.add(row(label, report.get(count)));
        });
        return String.join("\n", lines);
    }

    private static String row(String label, long count) {
        return "  %-31s%s".formatted(label, Long.toString(count));
    }

    private static String json(Report report) {
        return JsonObject.of(json -> json.put("complete", report.get(Count.FAILED) == 0)
                .put("buckets", report.get(Count.BUCKETS))
                .put("copied", report.get(Count.COPIED))
                .put("copiedBytes", report.get(Count.COPIED_BYTES))
                .put("present", report.get(Count.PRESENT))
                .put("updated", report.get(Count.UPDATED))
                .put("deleted", report.get(Count.DELETED))
                .put("onlyInKelp", report.get(Count.ONLY_IN_KELP))
                .put("users", report.get(Count.USERS))
                .put("serviceAccounts", report.get(Count.SERVICE_ACCOUNTS))
                .put("groups", report.get(Count.GROUPS))
                .put("policies", report.get(Count.POLICIES))
                .put("failed", report.get(Count.FAILED)));
    }
}
