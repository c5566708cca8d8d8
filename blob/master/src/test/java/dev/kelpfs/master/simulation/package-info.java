/**
 * Simulates masters, volume servers and clients on a virtual clock and network. Masters run the real code, from the
 * state machine to the gRPC services ({@link dev.kelpfs.master.MasterParts}); clocks, network, Raft, volume servers and
 * clients are simulated. A seed determines the entire run. The entry point is
 * {@link dev.kelpfs.master.simulation.Simulation}; the invariants are in
 * {@link dev.kelpfs.master.simulation.InvariantChecker}.
 */
@NullMarked
package dev.kelpfs.master.simulation;

import org.jspecify.annotations.NullMarked;
