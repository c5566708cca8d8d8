/**
 * Volume growth: decides when to create volumes and how many, and creates them on servers chosen by the
 * {@code placement} package. The rules are pure functions, which {@code VolumeGrower} executes. Volumes of different
 * layouts (collection, replication, TTL, disk type) are created in parallel. A failing server is temporarily excluded,
 * so that it does not delay growth or waste volume ids. Source: docs/protocol/master.md, Volume growth.
 */
@NullMarked
package dev.kelpfs.master.growth;

import org.jspecify.annotations.NullMarked;
