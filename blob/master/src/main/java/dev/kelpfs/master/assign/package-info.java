/**
 * File id assignment. Start with {@link dev.kelpfs.master.assign.Assigner}, which responds immediately if a writable
 * volume exists. Otherwise it triggers volume growth, and the request waits while there is still a chance of success.
 * Source: docs/protocol/master.md, Assigning file ids, File keys.
 */
@NullMarked
package dev.kelpfs.master.assign;

import org.jspecify.annotations.NullMarked;
