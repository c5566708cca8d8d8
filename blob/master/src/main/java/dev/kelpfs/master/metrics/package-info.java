/** The master's metrics, named to match SeaweedFS dashboards. Source: docs/protocol/master.md, Master metrics. */
@NullMarked
package dev.kelpfs.master.metrics;

import org.jspecify.annotations.NullMarked;
