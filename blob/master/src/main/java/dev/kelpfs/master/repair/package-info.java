/**
 * Automatic volume repair by the leader. Start at {@link dev.kelpfs.master.repair.AutoRepair};
 * {@link dev.kelpfs.master.repair.RepairSchedule} decides when steps are due.
 */
@NullMarked
package dev.kelpfs.master.repair;

import org.jspecify.annotations.NullMarked;
