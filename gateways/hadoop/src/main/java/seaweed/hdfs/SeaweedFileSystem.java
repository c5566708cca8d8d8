package seaweed.hdfs;

import dev.kelpfs.hadoop.KelpFileSystem;

/** An alias for {@link KelpFileSystem}, for configurations that set {@code fs.seaweedfs.impl}. */
public class SeaweedFileSystem extends KelpFileSystem {}
