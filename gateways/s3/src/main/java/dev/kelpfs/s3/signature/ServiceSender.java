package dev.kelpfs.s3.signature;

import dev.kelpfs.identity.Identity;
import java.util.Optional;

/**
 * The authenticated sender of a call to a non-S3 service.
 *
 * @param service the service named in the signature; empty for an unsigned call
 * @param identity empty for an unsigned call
 * @param accessKeyId empty for an unsigned call
 * @param sessionToken empty if there is none
 */
public record ServiceSender(String service, Optional<Identity> identity, String accessKeyId, String sessionToken) {}
