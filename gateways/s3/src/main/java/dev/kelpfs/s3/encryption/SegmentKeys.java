package dev.kelpfs.s3.encryption;

import java.io.IOException;

/** Looks up the key for each segment of an object. Most objects use a single key. */
@FunctionalInterface
interface SegmentKeys {
    byte[] of(Segment segment) throws IOException;
}
