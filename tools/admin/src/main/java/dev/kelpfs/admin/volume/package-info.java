/** Operations on volumes and volume servers. */
@NullMarked
package dev.kelpfs.admin.volume;

import org.jspecify.annotations.NullMarked;
