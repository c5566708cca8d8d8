/**
 * Plans the steps that repair volume replication. Makes no RPCs and uses no clocks. Start at
 * {@link dev.kelpfs.repair.plan.RepairPlanner}.
 */
@NullMarked
package dev.kelpfs.repair.plan;

import org.jspecify.annotations.NullMarked;
