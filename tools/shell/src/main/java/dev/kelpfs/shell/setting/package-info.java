/** Settings files in the filer, which commands read and update. */
@NullMarked
package dev.kelpfs.shell.setting;

import org.jspecify.annotations.NullMarked;
