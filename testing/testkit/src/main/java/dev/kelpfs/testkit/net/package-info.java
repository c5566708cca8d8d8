/**
 * Network utilities for tests: exclusively reserved {@link dev.kelpfs.testkit.net.PortPair ports}, a
 * {@link dev.kelpfs.testkit.net.TcpProxy proxy} that resets, stalls and drops traffic on demand, and
 * {@link dev.kelpfs.testkit.net.SimulatedNetwork simulated machines} built from host names and proxies. Loopback only.
 */
@NullMarked
package dev.kelpfs.testkit.net;

import org.jspecify.annotations.NullMarked;
