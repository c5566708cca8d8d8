package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.ec.StripeLayout.BlockSizes;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * Dependencies for erasure coding.
 *
 * @param clock wall clock, used for encoder run ids
 * @param random must be thread-safe
 * @param blocks the format's block sizes; smaller in tests
 */
public record EcEnvironment(Disk disk, InstantSource clock, RandomGenerator random, BlockSizes blocks) {}
