package dev.kelpfs.s3.signature;

import java.util.Optional;

/** The encoding and signing mode of a request body. */
public sealed interface Payload {
    /**
     * A plain body.
     *
     * @param sha256 the body's hash in hex, if it is signed
     */
    record Plain(Optional<String> sha256) implements Payload {}

    /**
     * An {@code aws-chunked} body.
     *
     * @param signatures the chunk verifier, if the chunks are signed
     * @param hasTrailer whether trailers follow the last chunk
     */
    record Chunked(Optional<ChunkSignatures> signatures, boolean hasTrailer) implements Payload {}

    /** A plain, unsigned body. */
    Payload UNSIGNED = new Plain(Optional.empty());
}
