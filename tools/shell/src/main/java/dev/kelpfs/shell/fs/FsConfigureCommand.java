package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.files.PathRules;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.plan.PlacementFit;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.FilerConf;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** The {@code fs.configure} command. */
final class FsConfigureCommand {
    static final ShellCommand COMMAND = ShellCommand.named("fs.configure", "show or change path-specific storage rules")
            .description("""
                Shows the rules that control data placement and write restrictions per path. With -locationPrefix, updates one
                rule: the given flags are overwritten and the rest are kept. A rule applies to every path that
                starts with its prefix. Changes are saved only with -apply, and take effect immediately.
                Example: fs.configure -locationPrefix=/logs/ -collection=logs -ttl=30d -apply""")
            .flags(
                    Flag.text("locationPrefix", "", "path prefix that the rule applies to, e.g. /logs/"),
                    Flag.text("collection", "", "collection for new data"),
                    Flag.text("replication", "", "replication, e.g. 001"),
                    Flag.text("ttl", "", "TTL, e.g. 30d"),
                    Flag.text("disk", "", "disk type: hdd, ssd or a custom tag"),
                    Flag.text("dataCenter", "", "data center for new data"),
                    Flag.text("rack", "", "rack for new data"),
                    Flag.text("dataNode", "", "volume server for new data"),
                    Flag.toggle("fsync", false, "acknowledge writes only after an fsync"),
                    Flag.toggle("readOnly", false, "reject writes"),
                    Flag.toggle("worm", false, "write once, read many: files are immutable once written"),
                    Flag.unsigned("wormGracePeriod", 0, "seconds before a new file becomes immutable"),
                    Flag.unsigned("wormRetentionTime", 0, "seconds that a file stays immutable; 0 means forever"),
                    Flag.unsigned("maxFileNameLength", 0, "maximum file name length in bytes; 0 uses the default"),
                    Flag.unsigned(
                            "volumeGrowthCount",
                            0,
                            "number of volumes to create at a time; must be a multiple of the replica count"),
                    Flag.toggle("delete", false, "delete the rule"),
                    Flag.toggle("apply", false, "save the changes"))
            .runs(FsConfigureCommand::run);

    private FsConfigureCommand() {}

    private static void run(CommandRun run) throws CommandException, IOException {
        FilerClient filer = run.filer();
        String prefix = run.flags().text("locationPrefix");
        boolean isChanging =
                run.flags().changed().stream().anyMatch(flag -> !flag.name().equals("locationPrefix"));
        if (prefix.isEmpty() && isChanging)
            throw new CommandException("-locationPrefix is required to select the rule to change");
        boolean isDeleting = run.flags().isOn("delete");
        PathRules.Change change = rules -> prefix.isEmpty() ? rules : changed(run, rules, prefix, isDeleting);
        boolean applies = run.flags().isOn("apply");
        FilerConf rules = applies ? PathRules.change(filer, change) : change.of(PathRules.read(filer));
        run.out().println(PathRules.text(rules));
        if (!prefix.isEmpty() && !isDeleting)
            warnIfUnsatisfiable(run, run.flags().text("replication"));
        if (!applies && !prefix.isEmpty()) run.err().println("dry run: no changes saved; use -apply to save them");
    }

    private static FilerConf changed(CommandRun run, FilerConf rules, String prefix, boolean isDeleting)
            throws CommandException {
        if (isDeleting
                && rules.getLocationsList().stream()
                        .noneMatch(rule -> rule.getLocationPrefix().equals(prefix))) {
            throw new CommandException(
                    "no rule found for " + prefix + "; run fs.configure without flags to list the rules");
        }
        return PathRules.with(rules, prefix, isDeleting ? Optional.empty() : Optional.of(changed(run, rules, prefix)));
    }

    /**
     * Warns if the cluster cannot satisfy the replication setting. The rule is saved anyway, since servers may be added
     * later.
     */
    private static void warnIfUnsatisfiable(CommandRun run, String replication) throws ServerCallException {
        if (replication.isEmpty()) return;
        ClusterView cluster = run.admin().masters().cluster();
        PlacementFit.shortfall(ReplicaPlacement.parse(replication), cluster.servers())
                .ifPresent(reason -> run.err()
                        .println("warning: writes to this path will fail for now: " + reason
                                + "; add volume servers or change -replication"));
    }

    private static PathConf changed(CommandRun run, FilerConf rules, String prefix) throws CommandException {
        PathConf.Builder rule = PathRules.rule(rules, prefix).toBuilder();
        setTexts(run, rule);
        if (run.flags().isExplicitlySet("fsync")) rule.setFsync(run.flags().isOn("fsync"));
        if (run.flags().isExplicitlySet("readOnly"))
            rule.setReadOnly(run.flags().isOn("readOnly"));
        if (run.flags().isExplicitlySet("worm")) rule.setWorm(run.flags().isOn("worm"));
        if (run.flags().isExplicitlySet("wormGracePeriod"))
            rule.setWormGracePeriodSeconds(run.flags().unsigned("wormGracePeriod"));
        if (run.flags().isExplicitlySet("wormRetentionTime"))
            rule.setWormRetentionTimeSeconds(run.flags().unsigned("wormRetentionTime"));
        if (run.flags().isExplicitlySet("maxFileNameLength"))
            rule.setMaxFileNameLength(Math.toIntExact(run.flags().unsigned("maxFileNameLength")));
        if (run.flags().isExplicitlySet("volumeGrowthCount"))
            rule.setVolumeGrowthCount(Math.toIntExact(run.flags().unsigned("volumeGrowthCount")));
        return checked(rule.build());
    }

    private static void setTexts(CommandRun run, PathConf.Builder rule) {
        set(run, "collection", rule::setCollection);
        set(run, "replication", rule::setReplication);
        set(run, "ttl", rule::setTtl);
        set(run, "disk", rule::setDiskType);
        set(run, "dataCenter", rule::setDataCenter);
        set(run, "rack", rule::setRack);
        set(run, "dataNode", rule::setDataNode);
    }

    private static void set(CommandRun run, String flag, Consumer<String> setter) {
        if (run.flags().isExplicitlySet(flag)) setter.accept(run.flags().text(flag));
    }

    private static PathConf checked(PathConf rule) throws CommandException {
        if (!rule.getLocationPrefix().startsWith("/")) {
            throw new CommandException(
                    "-locationPrefix must start with a slash, got \"" + rule.getLocationPrefix() + "\"");
        }
        if (rule.getLocationPrefix().startsWith("/buckets/")
                && !rule.getCollection().isEmpty()) {
            throw new CommandException(
                    "-collection cannot be set under /buckets/, because each bucket has a dedicated collection");
        }
        try {
            Ttl.parse(rule.getTtl());
            int replicas = rule.getReplication().isEmpty()
                    ? 1
                    : ReplicaPlacement.parse(rule.getReplication()).replicaCount();
            if (rule.getVolumeGrowthCount() % replicas != 0) {
                throw new CommandException("-volumeGrowthCount must be a multiple of the replica count (" + replicas
                        + "), got " + rule.getVolumeGrowthCount());
            }
        } catch (IllegalArgumentException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
        return rule;
    }
}
