package dev.kelpfs.hadoop;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.DelegateToFileSystem;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;

/**
 * The Kelp file system for applications that use {@code FileContext}. Hadoop finds it through the
 * {@code fs.AbstractFileSystem.seaweedfs.impl} setting.
 */
public class KelpAbstractFileSystem extends DelegateToFileSystem {
    /** Creates the file system. Hadoop calls this constructor by reflection. */
    public KelpAbstractFileSystem(URI uri, Configuration configuration) throws IOException, URISyntaxException {
        super(uri, new KelpFileSystem(), configuration, AttributeFileSystem.SCHEME, false);
    }

    @Override
    public int getUriDefaultPort() {
        return ConnectionSettings.DEFAULT_PORT;
    }

    /** Renames atomically: if two applications rename to the same path, only one succeeds. */
    @Override
    public void renameInternal(Path from, Path to, boolean overwrite) throws IOException {
        ((KelpFileSystem) fsImpl).rename(from, to, overwrite ? Options.Rename.OVERWRITE : Options.Rename.NONE);
    }
}
