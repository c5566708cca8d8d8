package dev.kelpfs.core.tls;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A file referenced by a setting.
 *
 * @param setting the configuration key
 * @param origin the file and line, or the environment variable, that set the key
 */
record ConfiguredFile(String setting, String origin, Path path) {
    /** Returns the file that a setting refers to, or empty if the setting is unset. */
    static Optional<ConfiguredFile> of(Configuration configuration, String setting) {
        String path = configuration.text(setting, "").strip();
        if (path.isEmpty()) return Optional.empty();
        return Optional.of(new ConfiguredFile(setting, configuration.origin(setting), LocalPath.of(path)));
    }

    String text(TextFileReader files) throws ConfigurationException {
        Optional<String> text;
        try {
            text = files.read(path);
        } catch (IOException e) {
            throw invalid("cannot be read: " + e.getMessage(), e);
        }
        if (text.isEmpty()) throw invalid("does not exist", null);
        return text.get();
    }

    ConfigurationException invalid(String what, @Nullable Throwable cause) {
        return new ConfigurationException(this + " " + what, cause);
    }

    @Override
    public String toString() {
        return "the " + setting + " file " + path + " (set by " + origin + ")";
    }
}
