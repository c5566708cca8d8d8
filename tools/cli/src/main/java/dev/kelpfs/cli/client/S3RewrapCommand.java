package dev.kelpfs.cli.client;

import dev.kelpfs.admin.files.PastEntries;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.cli.command.ClusterAccess;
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
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filesystem.RemoteFileTree;
import dev.kelpfs.filesystem.encryption.RewrapJob;
import dev.kelpfs.filesystem.kms.KeyManagement;
import dev.kelpfs.filesystem.kms.KmsSettings;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.s3.S3FileTree;
import dev.kelpfs.shell.command.Progress;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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
                Snapshots are rewrapped too. Deleted data is not, so the command prints how long it needs the old
                version. Once a later run finds no use of that version, retire it (min_decryption_version).""")
            .flags(
                    Flag.text("filer", "localhost:8888", "filer address"),
                    Flag.text("bucket", "", "rewrap only objects in this bucket; empty for all buckets"))
            .quiet()
            .runs(ToolRun.of(S3RewrapCommand::rewrap));

    private S3RewrapCommand() {}

    private static KmsSettings settings(Invocation invocation)
            throws InvalidArgumentsException, ConfigurationException {
        return KmsSettings.of(
                        ConfigurationFiles.of(invocation).load(List.of("security")),
                        invocation.context().files())
                .orElseThrow(() ->
                        new InvalidArgumentsException("no KMS is configured under [kms.providers] in security.toml"));
    }

    private static boolean rewrap(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, ConfigurationException {

        List<ServerAddress> filers = ServerAddress.parseList(invocation.flags().text("filer"));
        ClientTls tls = tool.tls();

        // The client fails fast if no filer responds; RemoteFileTree would take longer to time out.
        try (FilerClient filer = FilerAccess.connect(invocation, tool, "filer");
                RpcChannels channels = ClusterAccess.channels(tls);
                RemoteFileTree files = RemoteFileTree.connectStored(
                        FilerClientOptions.of(filers).withTls(tls), id -> "");
                KeyManagement service = KeyManagement.start(
                        settings(invocation), invocation.context().ticker())) {
            String bucket = invocation.flags().text("bucket");
            EntryPath directory = bucket.isEmpty() ? files.buckets() : bucket(files, bucket);
            RewrapJob run = new RewrapJob(
                    new S3FileTree(files),
                    service,
                    (path, problem) -> tool.printMessage("failed to rewrap " + path + ": " + problem));
            PastEntries past = new PastEntries(
                    filer, RecoveryClient.ofAny(channels, invocation.context().ticker(), filers));
            long preserved;
            Optional<Instant> restorable;
            try (Progress _ = invocation.progress("rewrapping keys", "")) {
                run.run(directory);
                // Rewrapping a live object makes its snapshots preserve the old key.
                preserved = past.rewriteSnapshots(directory, run::rewrapped);
                restorable = past.restorableUntil(directory, (_, entry) -> run.needsOldVersion(entry));
            }
            invocation
                    .context()
                    .out()
                    .println(run.changed() + " of " + run.objects() + " objects with keys from "
                            + settings(invocation).address()
                            + " used an old key version"
                            + (preserved > 0 ? ", as did " + preserved + " in snapshots" : "")
                            + (run.failed() > 0 ? ", " + run.failed() + " failed to rewrap" : ""));
            restorable.ifPresent(time -> invocation
                    .context()
                    .out()
                    .println("the retention window holds objects with an old key version until " + time
                            + "; keep that version until then, or end the window with fs.purge " + directory));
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
