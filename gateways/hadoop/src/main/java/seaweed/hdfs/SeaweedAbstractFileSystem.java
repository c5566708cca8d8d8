package seaweed.hdfs;

import dev.kelpfs.hadoop.KelpAbstractFileSystem;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import org.apache.hadoop.conf.Configuration;

/**
 * An alias for {@link KelpAbstractFileSystem}, for configurations that set
 * {@code fs.AbstractFileSystem.seaweedfs.impl}.
 */
public class SeaweedAbstractFileSystem extends KelpAbstractFileSystem {
    /** Creates the file system. Hadoop calls this constructor by reflection. */
    public SeaweedAbstractFileSystem(URI uri, Configuration configuration) throws IOException, URISyntaxException {
        super(uri, configuration);
    }
}
