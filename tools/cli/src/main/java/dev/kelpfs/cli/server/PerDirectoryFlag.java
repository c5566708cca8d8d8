package dev.kelpfs.cli.server;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.volume.DataDirectorySettings;
import dev.kelpfs.volume.DataDirectorySettings.MinFree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses flags that take either one value per data directory or a single value for all. */
final class PerDirectoryFlag {
    private static final int MAX_PERCENT = 100;
    private static final Pattern SIZE = Pattern.compile("\\s*([0-9]+(?:\\.[0-9]+)?)\\s*([A-Za-z]*)\\s*");
    private static final Map<String, Long> BYTES_PER_UNIT = Map.ofEntries(
            Map.entry("", 1L),
            Map.entry("b", 1L),
            Map.entry("k", 1_000L),
            Map.entry("kb", 1_000L),
            Map.entry("kib", 1L << 10),
            Map.entry("ki", 1L << 10),
            Map.entry("m", 1_000_000L),
            Map.entry("mb", 1_000_000L),
            Map.entry("mib", 1L << 20),
            Map.entry("mi", 1L << 20),
            Map.entry("g", 1_000_000_000L),
            Map.entry("gb", 1_000_000_000L),
            Map.entry("gib", 1L << 30),
            Map.entry("gi", 1L << 30),
            Map.entry("t", 1_000_000_000_000L),
            Map.entry("tb", 1_000_000_000_000L),
            Map.entry("tib", 1L << 40),
            Map.entry("ti", 1L << 40));

    private PerDirectoryFlag() {}

    /**
     * Returns the settings of each directory.
     *
     * @throws IllegalArgumentException if a flag is invalid; the message names it
     */
    static List<DataDirectorySettings> settings(SettingSource flags, List<Path> paths) {
        String minFreeFlag = flags.text("minFreeSpace").isEmpty() ? "minFreeSpacePercent" : "minFreeSpace";
        List<String> max = values(flags, "max", paths.size());
        List<String> disk = values(flags, "disk", paths.size());
        List<String> tags = values(flags, "tags", paths.size());
        List<String> minFree = values(flags, minFreeFlag, paths.size());
        List<DataDirectorySettings> directories = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            directories.add(new DataDirectorySettings(
                    paths.get(i),
                    new DiskType(disk.get(i)),
                    count(flags.name("max"), max.get(i)),
                    minFree(flags.name(minFreeFlag), minFree.get(i)),
                    tags(tags.get(i))));
        }
        return directories;
    }

    /**
     * Returns one value per directory.
     *
     * @throws IllegalArgumentException if the number of values is neither one nor the number of directories
     */
    private static List<String> values(SettingSource flags, String name, int directories) {
        String flag = flags.name(name);
        String text = flags.text(name);
        List<String> values =
                Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        if (values.size() == directories) return values;
        if (values.size() == 1) return Collections.nCopies(directories, values.getFirst());
        throw new IllegalArgumentException(flag + "=" + text + " has " + values.size() + " values for " + directories
                + (directories == 1 ? " directory" : " directories") + "; specify a single value or one per directory");
    }

    private static int count(String flag, String text) {
        try {
            int count = Integer.parseInt(text);
            if (count >= 0) return count;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(flag + " must be numeric, got \"" + text + "\"", e);
        }
        throw new IllegalArgumentException(flag + " must not be negative, got " + text);
    }

    /**
     * Parses a free space threshold. A number up to 100 without a unit is a percentage; any other value is a size in
     * bytes.
     */
    private static MinFree minFree(String flag, String text) {
        Matcher size = SIZE.matcher(text.endsWith("%") ? text.substring(0, text.length() - 1) : text);
        Long unit = size.matches() ? BYTES_PER_UNIT.get(size.group(2).toLowerCase(Locale.ROOT)) : null;
        if (unit == null) {
            throw new IllegalArgumentException(
                    flag + " must be a percentage up to 100 or a size such as 10GiB, got \"" + text + "\"");
        }
        // Avoid BigDecimal, which takes a few milliseconds to load on every start. A double is exact up to 8 PiB.
        double number = Double.parseDouble(size.group(1));
        boolean percent = size.group(2).isEmpty() && number <= MAX_PERCENT;
        if (percent) return new MinFree(number, 0);
        double bytes = number * unit;
        if (bytes >= Long.MAX_VALUE) {
            throw new IllegalArgumentException(flag + "=" + text + " is too large");
        }
        return new MinFree(0, (long) bytes);
    }

    private static List<String> tags(String text) {
        return Arrays.stream(text.split(":"))
                .map(String::strip)
                .filter(tag -> !tag.isEmpty())
                .toList();
    }
}
