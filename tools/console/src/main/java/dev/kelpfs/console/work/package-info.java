/** Shell commands that the console runs on behalf of users. Start at {@link dev.kelpfs.console.work.Jobs}. */
@NullMarked
package dev.kelpfs.console.work;

import org.jspecify.annotations.NullMarked;
