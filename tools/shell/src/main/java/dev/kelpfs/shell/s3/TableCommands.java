package dev.kelpfs.shell.s3;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.identity.PrivateFile;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableArn;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The {@code s3tables.*} commands, which manage table buckets, namespaces and tables directly in the filer. */
public final class TableCommands {
    private static final Flag BUCKET = Flag.text("bucket", "", "table bucket name or ARN");
    private static final Flag NAMESPACE = Flag.text("namespace", "", "namespace, with dots between its levels");
    private static final Flag TAGS = Flag.text("tags", "", "tags, such as team=data,stage=test");
    private static final List<Flag> COMMON = List.of(
            Flag.toggle("create", false, "create it"),
            Flag.toggle("list", false, "list all"),
            Flag.toggle("get", false, "show it"),
            Flag.toggle("delete", false, "delete it"),
            Flag.text("name", "", "its name"),
            Flag.text("account", "admin", "account that owns what -create creates"),
            Flag.text("prefix", "", "with -list, only names with this prefix"));
    private static final List<Flag> POLICY = List.of(
            Flag.toggle("put-policy", false, "set its policy from -file"),
            Flag.toggle("get-policy", false, "show its policy"),
            Flag.toggle("delete-policy", false, "remove its policy"),
            Flag.text("file", "", "local JSON policy file"));

    private TableCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("s3tables.bucket", "manage table buckets")
                        .description(
                                "Creates, lists, shows or deletes table buckets, which hold Iceberg tables.\nExample:"
                                        + " s3tables.bucket -create -name=lake")
                        .flags(COMMON)
                        .flags(POLICY)
                        .flags(TAGS)
                        .mutatesOnlyWith("create", "delete", "put-policy", "delete-policy")
                        .runs(run -> withCatalog(run, TableCommands::bucket)),
                ShellCommand.named("s3tables.namespace", "manage the namespaces of a table bucket")
                        .description("Example: s3tables.namespace -create -bucket=lake -name=sales")
                        .flags(COMMON)
                        .flags(BUCKET)
                        .mutatesOnlyWith("create", "delete")
                        .runs(run -> withCatalog(run, TableCommands::namespace)),
                ShellCommand.named("s3tables.table", "manage the tables of a namespace")
                        .description(
                                "Creates, lists, shows or drops Iceberg tables. -delete keeps the table's files.\nExample:"
                                        + " s3tables.table -create -bucket=lake -namespace=sales -name=orders -metadata=orders.json")
                        .flags(COMMON)
                        .flags(POLICY)
                        .flags(
                                BUCKET,
                                NAMESPACE,
                                TAGS,
                                Flag.text(
                                        "metadata",
                                        "",
                                        "local JSON file with the schema, as for aws s3tables create-table"))
                        .mutatesOnlyWith("create", "delete", "put-policy", "delete-policy")
                        .runs(run -> withCatalog(run, TableCommands::table)),
                ShellCommand.named("s3tables.tag", "manage the tags of a table bucket or table")
                        .description("Example: s3tables.tag -put -bucket=lake -tags=team=data")
                        .flags(
                                Flag.toggle("put", false, "set -tags"),
                                Flag.toggle("list", false, "show all tags"),
                                Flag.toggle("delete", false, "remove -keys"),
                                BUCKET,
                                NAMESPACE,
                                Flag.text("name", "", "table name; empty for the bucket"),
                                TAGS,
                                Flag.text("keys", "", "tag keys, such as team,stage"))
                        .mutatesOnlyWith("put", "delete")
                        .runs(run -> withCatalog(run, TableCommands::tag)));
    }

    private interface Body {
        void run(CommandRun run, TableCatalog catalog) throws CommandException, IOException;
    }

    private static void withCatalog(CommandRun run, Body body) throws CommandException, IOException {
        Buckets buckets = Buckets.of(run.admin());
        try {
            body.run(
                    run,
                    new TableCatalog(
                            new FilerFiles(buckets.filer(), List.of()),
                            EntryPath.parse(buckets.directory()),
                            run.admin().clock(),
                            run.admin().random()));
        } catch (TableException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the one of these switches that is set. */
    private static String action(CommandRun run, String... names) throws CommandException {
        List<String> set = Stream.of(names).filter(run.flags()::isOn).toList();
        if (set.size() != 1) throw new CommandException("expected exactly one of -" + String.join(", -", names));
        return set.getFirst();
    }

    private static void bucket(CommandRun run, TableCatalog catalog) throws CommandException, IOException {
        String action = action(run, "create", "list", "get", "delete", "put-policy", "get-policy", "delete-policy");
        if (action.equals("list")) {
            catalog.buckets(names(run), TableCatalog.ALL)
                    .forEach(bucket -> run.out().println(bucket.name()));
            return;
        }
        String name = TableArn.bucketOf(run.required("name"));
        switch (action) {
            case "create" -> {
                catalog.createBucket(name, run.required("account"), tags(run));
                run.out().println("created table bucket " + name);
            }
            case "get" -> {
                CatalogEntry bucket = catalog.bucket(name);
                describe(run, bucket);
                run.out().println("arn: " + TableArn.of(name).text(bucket.owner()));
            }
            case "delete" -> {
                catalog.deleteBucket(name);
                run.out().println("deleted table bucket " + name);
            }
            default -> policy(run, catalog, action, TableArn.of(name));
        }
    }

    private static void namespace(CommandRun run, TableCatalog catalog) throws CommandException, IOException {
        String action = action(run, "create", "list", "get", "delete");
        String bucket = bucketName(run, catalog);
        if (action.equals("list")) {
            catalog.namespaces(bucket, names(run), TableCatalog.ALL)
                    .forEach(each -> run.out().println(each.name()));
            return;
        }
        NamespaceName name = NamespaceName.parse(bucket, run.required("name"));
        switch (action) {
            case "create" -> {
                catalog.createNamespace(name, run.required("account"), Map.of());
                run.out().println("created namespace " + name);
            }
            case "get" -> describe(run, catalog.namespace(name));
            default -> {
                catalog.deleteNamespace(name);
                run.out().println("deleted namespace " + name);
            }
        }
    }

    private static void table(CommandRun run, TableCatalog catalog) throws CommandException, IOException {
        String action = action(run, "create", "list", "get", "delete", "put-policy", "get-policy", "delete-policy");
        NamespaceName namespace = NamespaceName.parse(bucketName(run, catalog), run.required("namespace"));
        catalog.namespace(namespace);
        if (action.equals("list")) {
            for (TableKind kind : TableKind.values()) {
                for (TableEntry table : catalog.tables(namespace, kind, names(run), TableCatalog.ALL))
                    run.out().println(table.name() + (kind == TableKind.VIEW ? "\t(view)" : ""));
            }
            return;
        }
        TableName name = namespace.table(run.required("name"));
        switch (action) {
            case "create" -> {
                catalog.pointers().declare(name, run.required("account"), definition(run), tags(run));
                run.out().println("created table " + name);
            }
            case "get" -> {
                TableEntry table = existing(catalog, name);
                describe(run, table);
                run.out()
                        .println("arn: "
                                + TableArn.of(name)
                                        .text(catalog.bucket(name.bucket()).owner()));
                run.out().println("version token: " + table.versionToken());
                run.out().println("metadata location: " + table.metadataLocation());
            }
            case "delete" -> {
                TableEntry table = existing(catalog, name);
                catalog.pointers().drop(table);
                run.out().println("dropped " + name);
                table.locations()
                        .forEach(key ->
                                run.out().println("its files remain in " + TableLocations.url(name.bucket(), key)));
            }
            default -> policy(run, catalog, action, TableArn.of(name));
        }
    }

    private static TableEntry existing(TableCatalog catalog, TableName name) throws CommandException, IOException {
        return catalog.find(name).orElseThrow(() -> new CommandException("Table does not exist: " + name));
    }

    private static JsonNode definition(CommandRun run) throws CommandException, IOException {
        if (run.flags().text("metadata").isEmpty()) return MissingNode.getInstance();
        try {
            JsonNode iceberg = JsonTree.object(read(run, "metadata")).path("iceberg");
            if (!iceberg.path("schema").path("fields").isEmpty() || iceberg.has("schemaV2")) return iceberg;
        } catch (IllegalArgumentException e) {
            throw new CommandException("-metadata: " + e.getMessage());
        }
        throw new CommandException(
                "-metadata: expected {\"iceberg\": {\"schema\": {\"fields\": [...]}}} with at least one field");
    }

    private static void policy(CommandRun run, TableCatalog catalog, String action, TableArn resource)
            throws CommandException, IOException {
        switch (action) {
            case "put-policy" -> catalog.settings().putPolicy(resource, read(run, "file"));
            case "get-policy" -> run.out().println(catalog.settings().policy(resource));
            default -> catalog.settings().deletePolicy(resource);
        }
    }

    private static void tag(CommandRun run, TableCatalog catalog) throws CommandException, IOException {
        String action = action(run, "put", "list", "delete");
        String bucket = bucketName(run, catalog);
        TableArn resource = (run.flags().text("name") + run.flags().text("namespace")).isEmpty()
                ? TableArn.of(bucket)
                : TableArn.of(
                        NamespaceName.parse(bucket, run.required("namespace")).table(run.required("name")));
        switch (action) {
            case "put" -> {
                run.required("tags");
                catalog.settings().updateTags(resource, tags(run), List.of());
            }
            case "delete" -> catalog.settings().updateTags(resource, Map.of(), CommaList.split(run.required("keys")));
            default ->
                catalog.settings()
                        .of(resource)
                        .tags()
                        .forEach((key, value) -> run.out().println(key + "=" + value));
        }
    }

    private static String bucketName(CommandRun run, TableCatalog catalog) throws CommandException, IOException {
        String name = TableArn.bucketOf(run.required("bucket"));
        catalog.bucket(name);
        return name;
    }

    private static NameRange names(CommandRun run) {
        return NameRange.startingWith(run.flags().text("prefix"));
    }

    private static Map<String, String> tags(CommandRun run) throws CommandException {
        Map<String, String> tags = new HashMap<>();
        for (String tag : CommaList.split(run.flags().text("tags"))) {
            String[] parts = tag.split("=", 2);
            if (parts.length < 2) throw new CommandException("-tags: expected key=value, got " + tag);
            tags.put(parts[0], parts[1]);
        }
        return tags;
    }

    private static String read(CommandRun run, String flag) throws CommandException, IOException {
        return PrivateFile.read(LocalPath.of(run.required(flag)));
    }

    private static void describe(CommandRun run, CatalogEntry entry) {
        run.out().println("name: " + entry.name());
        run.out().println("owner: " + entry.owner());
        run.out().println("created: " + entry.createdAt());
    }
}
