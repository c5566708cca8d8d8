package dev.kelpfs.hadoop.contract;

import java.io.IOException;
import java.net.URI;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.contract.AbstractFSContract;

/** Runs Hadoop's tests against the filer whose {@code host:port} is in the {@code kelp.filer} system property. */
final class KelpContract extends AbstractFSContract {
    static final URI ADDRESS = URI.create("seaweedfs://" + System.getProperty("kelp.filer"));

    KelpContract(Configuration configuration) {
        super(configuration);
        addConfResource("contract/kelp.xml");
    }

    @Override
    public FileSystem getTestFileSystem() throws IOException {
        return FileSystem.get(ADDRESS, getConf());
    }

    @Override
    public String getScheme() {
        return ADDRESS.getScheme();
    }

    @Override
    public Path getTestPath() {
        return new Path("/test");
    }
}
