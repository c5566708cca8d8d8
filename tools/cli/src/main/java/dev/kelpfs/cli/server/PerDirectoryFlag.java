package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.volume.DataDirectorySettings.MinFree;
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

    private final int directories;

    PerDirectoryFlag(int directories) {
        this.directories = directories;
    }

    /**
     * Returns one value per directory.
     *
     * @throws StartException if the number of values is neither one nor the number of directories
     */
    List<String> values(String flag, String text) throws StartException {
        List<String> values =
                Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        if (values.size() == directories) return values;
        if (values.size() == 1) return Collections.nCopies(directories, values.getFirst());
        throw new StartException("-" + flag + "=" + text + " has " + values.size() + " values for " + directories
                + (directories == 1 ? " directory" : " directories") + "; specify a single value or one per directory");
    }

    static int count(String flag, String text) throws StartException {
        try {
            int count = Integer.parseInt(text);
            if (count >= 0) return count;
        } catch (NumberFormatException e) {
            throw new StartException("-" + flag + " must be numeric, got \"" + text + "\"", e);
        }
        throw new StartException("-" + flag + " must not be negative, got " + text);
    }

    /**
     * Parses a free space threshold. A number up to 100 without a unit is a percentage; any other value is a size in
     * bytes.
     */
    static MinFree minFree(String flag, String text) throws StartException {
        Matcher size = SIZE.matcher(text.endsWith("%") ? text.substring(0, text.length() - 1) : text);
        Long unit = size.matches() ? BYTES_PER_UNIT.get(size.group(2).toLowerCase(Locale.ROOT)) : null;
        if (unit == null) {
            throw new StartException(
                    "-" + flag + " must be a percentage up to 100 or a size such as 10GiB, got \"" + text + "\"");
        }
        // Avoid BigDecimal, which takes a few milliseconds to load on every start. A double is exact up to 8 PiB.
        double number = Double.parseDouble(size.group(1));
        boolean percent = size.group(2).isEmpty() && number <= MAX_PERCENT;
        if (percent) return new MinFree(number, 0);
        double bytes = number * unit;
        if (bytes >= Long.MAX_VALUE) {
            throw new StartException("-" + flag + "=" + text + " is too large");
        }
        return new MinFree(0, (long) bytes);
    }

    static List<String> tags(String text) {
        return Arrays.stream(text.split(":"))
                .map(String::strip)
                .filter(tag -> !tag.isEmpty())
                .toList();
    }
}
