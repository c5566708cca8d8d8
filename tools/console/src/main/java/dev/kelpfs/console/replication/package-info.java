/** Status of the processes that replicate this cluster's changes elsewhere, such as {@code weed filer.sync}. */
@NullMarked
package dev.kelpfs.console.replication;

import org.jspecify.annotations.NullMarked;
