/**
 * End-to-end tests against real processes. Each test starts servers with the {@code ./weed} launcher and talks to them
 * over HTTP, without using any server classes.
 *
 * <p>{@link dev.kelpfs.system.WeedServer} is a server under test, {@link dev.kelpfs.system.HttpFiles} is a client,
 * {@link dev.kelpfs.system.WriteLoad} runs many concurrent clients, and {@link dev.kelpfs.system.Ledger} tracks the
 * expected content of their files. {@link dev.kelpfs.system.ClusterUnderLoad} is a multi-master cluster for fault
 * injection, and {@link dev.kelpfs.system.ClientHistory} verifies what its clients observe.
 *
 * <p>The directories of a failed test are kept, including the server logs.
 */
@NullMarked
package dev.kelpfs.system;

import org.jspecify.annotations.NullMarked;
