package dev.kelpfs.s3.encryption;

/**
 * The key of one object or upload.
 *
 * @param bytes the 32-byte key
 * @param sealed the wrapped key as the server stores it, or the digest of a customer key
 */
record ObjectKey(byte[] bytes, KeyRecord sealed) {}
