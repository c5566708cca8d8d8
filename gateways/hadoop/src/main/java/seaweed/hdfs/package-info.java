/** The class names used by SeaweedFS's Hadoop client, so that existing configurations also work with Kelp. */
@NullMarked
package seaweed.hdfs;

import org.jspecify.annotations.NullMarked;
