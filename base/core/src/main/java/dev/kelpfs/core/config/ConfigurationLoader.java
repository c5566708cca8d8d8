package dev.kelpfs.core.config;

import dev.kelpfs.core.config.Configuration.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseResult;

/**
 * Finds, reads and merges a process's configuration files. For each file name, the first directory that contains it
 * wins. All files share one key space, and later files override earlier ones.
 *
 * <p>Source: docs/protocol/configuration.md, Files and environment.
 */
public final class ConfigurationLoader {
    private static final int MAX_ERRORS_SHOWN = 3;

    private final ConfigurationDirectory searchPath;
    private final TextFileReader files;
    private final Map<String, String> environment;
    private final KnownKeys keys;

    /**
     * Creates a loader.
     *
     * @param keys all keys allowed in files; any other key produces a warning
     */
    public ConfigurationLoader(
            ConfigurationDirectory searchPath, TextFileReader files, Map<String, String> environment, KnownKeys keys) {
        this.keys = keys;
        this.searchPath = searchPath;
        this.files = files;
        this.environment = environment;
    }

    /**
     * Loads the named files, all of which are optional. A file that cannot be read or parsed is skipped with a warning.
     *
     * @param names file names without {@code .toml}, such as {@code security}
     */
    public Configuration load(List<String> names) {
        Map<String, Setting> byKey = new TreeMap<>();
        List<String> warnings = new ArrayList<>();
        Map<String, Path> files = new TreeMap<>();
        for (String name : names) {
            try {
                find(name).ifPresent(found -> {
                    merge(found, byKey, warnings);
                    files.put(name, found.file());
                });
            } catch (ConfigurationException e) {
                warnings.add(e.getMessage() + "; skipping the file");
            }
        }
        return new Configuration(byKey, environment, warnings, files);
    }

    /**
     * Like {@link #load}, but fails instead of warning: a server must not lose its security settings because a file is
     * broken or is in the middle of being replaced.
     *
     * @param before the current configuration; at startup, one without files
     * @throws ConfigurationException if a file cannot be read or parsed, or has disappeared since {@code before}
     */
    public Configuration loadStrict(List<String> names, Configuration before) throws ConfigurationException {
        Map<String, Setting> byKey = new TreeMap<>();
        List<String> warnings = new ArrayList<>();
        Map<String, Path> files = new TreeMap<>();
        for (String name : names) {
            Optional<Found> found = find(name);
            if (found.isPresent()) {
                merge(found.get(), byKey, warnings);
                files.put(name, found.get().file());
            } else if (before.file(name).isPresent()) {
                throw new ConfigurationException(name + ".toml no longer exists in " + searchPath.directories()
                        + "; restart the process to run without it");
            }
        }
        return new Configuration(byKey, environment, warnings, files);
    }

    private record Found(Path file, TomlParseResult content) {}

    private Optional<Found> find(String name) throws ConfigurationException {
        for (Path directory : searchPath.directories()) {
            Path file = directory.resolve(name + ".toml");
            Optional<String> text;
            try {
                text = files.read(file);
            } catch (IOException e) {
                throw new ConfigurationException("cannot read " + file + ": " + e.getMessage(), e);
            }
            if (text.isPresent()) return Optional.of(new Found(file, parse(file, text.get())));
        }
        return Optional.empty();
    }

    private static TomlParseResult parse(Path file, String text) throws ConfigurationException {
        TomlParseResult content = Toml.parse(text);
        if (!content.hasErrors()) return content;
        List<String> errors = new ArrayList<>();
        for (TomlParseError error : content.errors()) {
            if (errors.size() == MAX_ERRORS_SHOWN) break;
            errors.add(error.position() + ": " + error.getMessage());
        }
        throw new ConfigurationException(file + " is not valid TOML (" + String.join("; ", errors) + ")");
    }

    private void merge(Found found, Map<String, Setting> byKey, List<String> warnings) {
        for (Map.Entry<List<String>, Object> entry : found.content().entryPathSet(false)) {
            String written = String.join(".", entry.getKey());
            String where = found.file() + " line "
                    + found.content().inputPositionOf(entry.getKey()).line();
            if (keys.find(written).isEmpty()) warnings.add(unknown(written, where));
            byKey.put(written.toLowerCase(Locale.ROOT), new Setting(values(entry.getValue()), where));
        }
    }

    private String unknown(String key, String where) {
        String hint =
                keys.nearest(key).map(near -> "; did you mean " + near + "?").orElse("; it has no effect");
        return where + ": unknown key " + key + hint;
    }

    private static List<String> values(Object value) {
        if (!(value instanceof TomlArray array)) return List.of(value.toString());
        List<String> values = new ArrayList<>();
        for (int i = 0; i < array.size(); i++) values.add(array.get(i).toString());
        return values;
    }
}
