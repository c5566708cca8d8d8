package dev.kelpfs.core.config;

import org.jspecify.annotations.Nullable;

/**
 * Thrown for an invalid configuration that must prevent startup. The message states where the error is, what was
 * expected and how to fix it.
 */
public final class ConfigurationException extends Exception {
    private static final long serialVersionUID = 1L;

    public ConfigurationException(String message) {
        super(message);
    }

    public ConfigurationException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
