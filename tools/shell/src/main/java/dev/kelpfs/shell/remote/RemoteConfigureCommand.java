package dev.kelpfs.shell.remote;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.identity.PrivateFile;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@code remote.configure} command. Source: docs/protocol/shell.md, Command overview. */
final class RemoteConfigureCommand {
    /** Maps a flag prefix to its field prefix in {@link RemoteConf}, where the two differ. */
    private static final Map<String, String> PREFIXES = Map.of("b2", "backblaze");
    /** Maps flag names to {@link RemoteConf} field names, for flags that do not follow the naming convention. */
    private static final Map<String, String> FIELDS =
            Map.of("gcs.appCredentialsFile", "gcs_google_application_credentials", "gcs.projectId", "gcs_project_id");

    private static final List<String> KEYS = List.of("access_key", "secret_key", "endpoint", "region");
    private static final Map<String, List<String>> PROVIDERS = new LinkedHashMap<>(Map.of(
            "b2",
            List.of("key_id", "application_key", "endpoint", "region"),
            "tencent",
            List.of("secret_id", "secret_key", "endpoint"),
            "filebase",
            List.of("access_key", "secret_key", "endpoint"),
            "storj",
            List.of("access_key", "secret_key", "endpoint"),
            "azure",
            List.of("account_name", "account_key", "client_id", "endpoint"),
            "gcs",
            List.of("appCredentialsFile", "projectId"),
            "aliyun",
            KEYS,
            "baidu",
            KEYS,
            "wasabi",
            KEYS,
            "contabo",
            KEYS));
    private static final Set<String> SECRETS = Set.of("key", "credentials", "id");

    static final ShellCommand COMMAND = ShellCommand.named("remote.configure", "configure or list remote storage")
            .description("""
                Creates or replaces a remote storage configuration, whose buckets can then be mounted. Without -name, lists
                all configurations with secrets redacted. -type selects the provider; use s3 for any S3-compatible service.

                    remote.configure -name=cloud1 -type=s3 -s3.access_key=xyz -s3.secret_key=yyy -s3.endpoint=https://s3.example.com""")
            .flags(allFlags())
            .mutatesOnlyWith("name")
            .runs(RemoteConfigureCommand::run);

    private RemoteConfigureCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        FlagValues flags = run.flags();
        try {
            RemoteDefinitions definitions =
                    new RemoteDefinitions(run.filer(), run.admin().clock());
            String name = flags.text("name");
            if (name.isEmpty()) {
                for (RemoteConf storage : definitions.storages()) run.json(redacted(storage));
                return;
            }
            if (!name.matches("[A-Za-z][A-Za-z0-9]*")) {
                throw new CommandException(
                        "-name must start with a letter and contain only letters and digits, got \"" + name + "\"");
            }
            if (flags.isOn("delete")) definitions.delete(name);
            else definitions.save(definition(run));
        } catch (IOException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /** Builds the configuration from flags; flag {@code a.b_c} maps to field {@code a_b_c}. */
    private static RemoteConf definition(CommandRun run) throws CommandException, IOException {
        FlagValues flags = run.flags();
        String type = flags.text("type");
        if (!type.equals("s3") && !PROVIDERS.containsKey(type)) {
            throw new CommandException(
                    "-type must be s3 or one of " + String.join(", ", PROVIDERS.keySet()) + ", got \"" + type + "\"");
        }
        RemoteConf.Builder storage =
                RemoteConf.newBuilder().setName(flags.text("name")).setType(type);
        for (Flag flag : COMMAND.flags().flags()) {
            if (!flag.name().startsWith(type + ".")) {
                if (flag.name().indexOf('.') < 0 || !flags.isExplicitlySet(flag.name())) continue;
                String problem = "-" + flag.name() + " does not apply to -type=" + type;
                // Unlike misplaced credentials or endpoints, it cannot send data to the wrong place.
                if (!flag.name().equals("s3.storage_class")) throw new CommandException(problem);
                run.out().println("warning: " + problem + " and is ignored");
                continue;
            }
            String field = PREFIXES.getOrDefault(type, type)
                    + flag.name().substring(type.length()).replace('.', '_');
            FieldDescriptor target =
                    RemoteConf.getDescriptor().findFieldByName(FIELDS.getOrDefault(flag.name(), field));
            storage.setField(
                    target,
                    target.getJavaType() == JavaType.BOOLEAN ? flags.isOn(flag.name()) : flags.text(flag.name()));
        }
        String credentials = storage.getGcsGoogleApplicationCredentials();
        // Store the contents of the credentials file rather than its path, since filers may run on other hosts.
        if (!credentials.isEmpty() && !credentials.strip().startsWith("{")) {
            storage.setGcsGoogleApplicationCredentials(PrivateFile.read(LocalPath.of(credentials)));
        }
        return checked(storage.build());
    }

    /**
     * Validates a configuration up front, so that errors surface before mount time. Does not contact the remote
     * storage.
     */
    private static RemoteConf checked(RemoteConf storage) throws CommandException, IOException {
        try {
            RemoteStorages.open(storage, EndpointPolicy.ANY).close();
            return storage;
        } catch (IllegalArgumentException e) {
            throw new CommandException("invalid remote storage configuration: " + e.getMessage());
        }
    }

    private static Map<String, Object> redacted(RemoteConf storage) {
        Map<String, Object> redacted = new LinkedHashMap<>();
        storage.getAllFields().forEach((field, value) -> {
            String last = field.getName().substring(field.getName().lastIndexOf('_') + 1);
            redacted.put(
                    field.getName(), SECRETS.contains(last) && !field.getName().endsWith("project_id") ? "***" : value);
        });
        return redacted;
    }

    private static List<Flag> allFlags() {
        List<Flag> flags = new ArrayList<>(List.of(
                Flag.text("name", "", "name of the remote storage; letters and digits only"),
                Flag.text(
                        "type", "s3", "s3, azure, gcs, b2, aliyun, tencent, baidu, wasabi, filebase, storj or contabo"),
                Flag.toggle("delete", false, "delete the configuration"),
                Flag.text("s3.access_key", "", "access key; leave empty for anonymous access"),
                Flag.text("s3.secret_key", "", "secret key"),
                Flag.text("s3.region", "us-east-2", "region"),
                Flag.text("s3.endpoint", "", "endpoint URL; defaults to Amazon S3"),
                Flag.text("s3.storage_class", "", "storage class for uploaded objects"),
                Flag.toggle("s3.force_path_style", true, "use path-style bucket addressing"),
                Flag.toggle("s3.v4_signature", false, "no effect; requests always use Signature Version 4"),
                Flag.toggle("s3.support_tagging", true, "whether the service supports object tagging")));
        PROVIDERS.forEach((provider, keys) ->
                keys.forEach(key -> flags.add(Flag.text(provider + "." + key, "", key.replace('_', ' ')))));
        return flags;
    }
}
