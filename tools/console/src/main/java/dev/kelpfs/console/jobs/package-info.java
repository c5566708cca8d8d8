/** Shell commands that the console runs on behalf of users. Start at {@link dev.kelpfs.console.jobs.Jobs}. */
@NullMarked
package dev.kelpfs.console.jobs;

import org.jspecify.annotations.NullMarked;
