/** Operations on the entries of a filer, including the settings that are stored as files. */
@NullMarked
package dev.kelpfs.admin.files;

import org.jspecify.annotations.NullMarked;
