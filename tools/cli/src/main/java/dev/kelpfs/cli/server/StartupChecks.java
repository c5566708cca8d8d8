package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.ConfigurationKeys;
import dev.kelpfs.cli.command.FlagWarnings;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.UnsupportedSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Startup checks. Warns about flags and keys that are set but unsupported, and fails startup if an unsupported setting
 * affects security.
 */
final class StartupChecks {
    private static final Logger LOG = LoggerFactory.getLogger(StartupChecks.class);

    private StartupChecks() {}

    /** Returns warnings about configuration files and their environment variables, one line each. */
    static List<String> ofConfiguration(Configuration configuration, Set<String> roles) throws StartException {
        List<String> notices = new ArrayList<>(configuration.warnings());
        for (UnsupportedSetting setting : UnsupportedSetting.in(configuration, ConfigurationKeys.ALL, roles)) {
            if (setting.securityCritical()) {
                throw new StartException(setting.key() + " is set by " + setting.origin()
                        + ", but this release does not support this security setting;"
                        + " remove it to start without that protection");
            }
            notices.add(setting.key() + ", set by " + setting.origin() + ", has no effect in this release");
        }
        return notices;
    }

    /** Logs all warnings about flags and configuration. */
    static void log(Invocation invocation, Configuration configuration, Set<String> roles) throws StartException {
        List<String> notices = new ArrayList<>(FlagWarnings.of(invocation.global()));
        notices.addAll(FlagWarnings.of(invocation.flags()));
        notices.addAll(ofConfiguration(configuration, roles));
        // Not a method reference: the log line would be attributed to a JDK class instead of this one.
        for (String notice : notices) LOG.warn(notice);
    }
}
