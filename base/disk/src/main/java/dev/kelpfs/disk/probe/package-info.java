/**
 * Detects disks that hang or reject writes, which an idle server would not notice. A {@link
 * dev.kelpfs.disk.probe.DiskProbe} tests one disk, and a {@link dev.kelpfs.disk.probe.DiskWatchdog} runs probes.
 * Masters and filers use both through {@link dev.kelpfs.disk.probe.MetadataDiskWatch}.
 */
@NullMarked
package dev.kelpfs.disk.probe;

import org.jspecify.annotations.NullMarked;
