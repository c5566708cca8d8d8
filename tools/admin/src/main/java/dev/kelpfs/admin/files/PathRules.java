package dev.kelpfs.admin.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.FilerConf;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Reads and updates the configuration file that holds the path-specific storage rules. */
public final class PathRules {
    public static final String FILE = "/etc/seaweedfs/filer.conf";
    private static final int MODE = 0660;
    /** Version of the rules file format. From this version on, "false" is distinguished from "not set". */
    private static final int VERSION = 1;

    private PathRules() {}

    /** An update to the rule set. It is reapplied if the rules were modified concurrently. */
    @FunctionalInterface
    public interface Change {
        /**
         * Applies the update.
         *
         * @return the new rules; equal to the input if nothing should be saved
         */
        FilerConf of(FilerConf rules) throws CommandException, IOException;
    }

    /**
     * Reads the rules.
     *
     * @throws CommandException if the file cannot be parsed
     */
    public static FilerConf read(FilerClient filer) throws CommandException, IOException {
        return parse(file(filer).read());
    }

    /**
     * Applies a change with an atomic read-modify-write, so that concurrent shells do not overwrite each other's
     * changes.
     *
     * @return the rules after the update
     */
    public static FilerConf change(FilerClient filer, Change change) throws CommandException, IOException {
        FilerConf[] result = new FilerConf[1];
        file(filer).change(current -> {
            FilerConf rules = parse(current);
            result[0] = change.of(rules);
            return result[0].equals(rules) ? current : text(result[0]).getBytes(UTF_8);
        });
        return result[0];
    }

    private static SharedSettings file(FilerClient filer) {
        return new SharedSettings(filer, FILE, MODE);
    }

    private static FilerConf parse(byte[] json) throws CommandException {
        if (json.length == 0) return FilerConf.newBuilder().setVersion(VERSION).build();
        try {
            FilerConf.Builder rules = FilerConf.newBuilder();
            JsonFormat.parser().merge(new String(json, UTF_8), rules);
            return rules.build();
        } catch (InvalidProtocolBufferException e) {
            throw new CommandException("cannot parse the rules in " + FILE + ": " + e.getMessage());
        }
    }

    public static String text(FilerConf rules) throws InvalidProtocolBufferException {
        return JsonFormat.printer().print(rules);
    }

    /**
     * Returns a copy of the rules in which the rule for the prefix is replaced, or removed if {@code changed} is empty.
     */
    public static FilerConf with(FilerConf rules, String prefix, Optional<PathConf> changed) {
        FilerConf.Builder all = rules.toBuilder().clearLocations();
        rules.getLocationsList().stream()
                .filter(rule -> !rule.getLocationPrefix().equals(prefix))
                .forEach(all::addLocations);
        changed.ifPresent(all::addLocations);
        return all.build();
    }

    /** Returns the rule for exactly this prefix, or a new empty rule if there is none. */
    public static PathConf rule(FilerConf rules, String prefix) {
        return rules.getLocationsList().stream()
                .filter(each -> each.getLocationPrefix().equals(prefix))
                .findFirst()
                .orElse(PathConf.newBuilder().setLocationPrefix(prefix).build());
    }

    /** Atomically makes path prefixes read-only or writable. Rules that need no change are not created. */
    public static void setReadOnly(FilerClient filer, Map<String, Boolean> byPrefix)
            throws CommandException, IOException {
        change(filer, rules -> {
            FilerConf next = rules;
            for (Map.Entry<String, Boolean> each : byPrefix.entrySet()) {
                PathConf rule = rule(next, each.getKey());
                if (rule.getReadOnly() != each.getValue())
                    next = with(
                            next,
                            each.getKey(),
                            Optional.of(rule.toBuilder()
                                    .setReadOnly(each.getValue())
                                    .build()));
            }
            return next;
        });
    }
}
