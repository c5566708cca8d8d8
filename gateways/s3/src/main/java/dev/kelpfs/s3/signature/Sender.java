package dev.kelpfs.s3.signature;

import dev.kelpfs.identity.Identity;
import java.util.Optional;

/**
 * The authenticated sender of a request.
 *
 * @param identity empty for an unsigned request
 * @param payload the body's encoding and signing mode
 */
public record Sender(Optional<Identity> identity, Payload payload) {}
