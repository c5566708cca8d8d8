package dev.kelpfs.cli.command;

import dev.kelpfs.console.ProviderLogin;
import dev.kelpfs.core.config.KnownKeys;
import dev.kelpfs.core.tls.TlsSettings;
import dev.kelpfs.filer.FilerKeys;
import dev.kelpfs.identity.ldap.LdapSection;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.s3.S3Keys;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.shell.ShellConfiguration;
import dev.kelpfs.sync.backup.SinkSettings;
import dev.kelpfs.sync.notify.NotificationSettings;
import dev.kelpfs.volume.VolumeServerConfig;
import java.util.List;

/** All known configuration keys: those declared by each module, plus the keys of unsupported features. */
public final class ConfigurationKeys {
    public static final KnownKeys ALL = new KnownKeys(List.of(
            TlsSettings.KEYS,
            SecuritySettings.KEYS,
            MasterConfig.KEYS,
            VolumeServerConfig.KEYS,
            FilerKeys.ALL,
            S3Keys.ALL,
            ShellConfiguration.KEYS,
            SinkSettings.KEYS,
            NotificationSettings.KEYS,
            ProviderLogin.KEYS,
            LdapSection.KEYS,
            UnreadKeys.ALL));

    private ConfigurationKeys() {}
}
