/**
 * Volume server metrics. Names, labels and buckets match SeaweedFS, so that its dashboards work with Kelp. Start at
 * {@link dev.kelpfs.volume.metrics.VolumeMetrics}. Source: docs/protocol/volume-server.md, Volume server metrics.
 */
@NullMarked
package dev.kelpfs.volume.metrics;

import org.jspecify.annotations.NullMarked;
