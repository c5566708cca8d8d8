package dev.kelpfs.cli.client;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ConfigurationFiles;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filesystem.RemoteFileTree;
import dev.kelpfs.filesystem.encryption.RewrapJob;
import dev.kelpfs.filesystem.kms.KeyManagement;
import dev.kelpfs.filesystem.kms.KmsSettings;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.s3.S3FileTree;
import dev.kelpfs.shell.command.Progress;
import java.io.IOException;
import java.util.List;

/** The {@code weed s3.rewrap} command. Specific to Kelp. */
public final class S3RewrapCommand {
    public static final Command COMMAND = Command.named(
                    "s3.rewrap", "re-encrypt object data keys with the latest KMS key version")
            .example("-bucket=invoices")
            .description("""
                After a key is rotated in OpenBao or Vault, existing objects still depend on the old key version. This
                command has the KMS re-encrypt their data keys with the new version. Object data is not rewritten and
                stays readable. The KMS and its credentials are configured in
                security.toml, under [kms.providers].

                Objects that cannot be rewrapped are listed, and the exit code is 1. The command is safe to rerun.
                Gateways may keep using the old version for five more minutes, and for uploads already in progress.
                Once a later run finds no objects with the old version, retire that version
                (min_decryption_version).""")
            .flags(
                    Flag.text("filer", "localhost:8888", "filer address"),
                    Flag.text("bucket", "", "rewrap only objects in this bucket; empty for all buckets"))
            .quiet()
            .runs(ToolRun.of(S3RewrapCommand::rewrap));

    private S3RewrapCommand() {}

    private static boolean rewrap(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, ConfigurationException {
        // Fail fast if no filer responds; RemoteFileTree, used below, would take longer to time out.
        FilerAccess.connect(invocation, tool, "filer").close();
        List<ServerAddress> filers = ServerAddress.parseList(invocation.flags().text("filer"));
        ClientTls tls = tool.tls();
        KmsSettings settings = KmsSettings.of(
                        ConfigurationFiles.of(invocation).load(List.of("security")),
                        invocation.context().files())
                .orElseThrow(() ->
                        new InvalidArgumentsException("no KMS is configured under [kms.providers] in security.toml"));

        try (RemoteFileTree files = RemoteFileTree.connectStored(
                        FilerClientOptions.of(filers).withTls(tls), id -> "");
                KeyManagement service =
                        KeyManagement.start(settings, invocation.context().ticker())) {
            String bucket = invocation.flags().text("bucket");
            EntryPath directory = bucket.isEmpty() ? files.buckets() : bucket(files, bucket);
            RewrapJob run = new RewrapJob(
                    new S3FileTree(files),
                    service,
                    (path, problem) -> tool.printMessage("failed to rewrap " + path + ": " + problem));
            try (Progress _ = invocation.progress("rewrapping keys", "")) {
                run.run(directory);
            }
            invocation
                    .context()
                    .out()
                    .println(run.changed() + " of " + run.objects() + " objects with keys from " + settings.address()
                            + " used an old key version"
                            + (run.failed() > 0 ? ", " + run.failed() + " failed to rewrap" : ""));
            return run.failed() == 0;
        } catch (ObjectException failure) {
            throw new IOException(failure.reason() + " Completed work is kept; run the command again", failure);
        }
    }

    private static EntryPath bucket(RemoteFileTree files, String name) throws IOException, InvalidArgumentsException {
        if (name.contains("/") || name.startsWith("."))
            throw new InvalidArgumentsException("-bucket must be a bucket name, got " + name);
        EntryPath path = files.buckets().child(name);
        if (files.find(path).isEmpty()) throw new IOException("bucket " + name + " does not exist");
        return path;
    }
}
