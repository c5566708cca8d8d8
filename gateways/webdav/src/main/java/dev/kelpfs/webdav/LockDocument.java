package dev.kelpfs.webdav;

import dev.kelpfs.http.HttpException;

/**
 * The body of a LOCK request.
 *
 * @param owner XML that identifies the client; may be empty
 */
record LockDocument(boolean isShared, String owner) {
    /** Maximum length of the lock owner. Kept small because every request reads all locks. */
    private static final int MAX_OWNER_CHARACTERS = 1000;

    /**
     * Parses a LOCK body.
     *
     * @throws HttpException 400 if it is not a {@code lockinfo} that requests a write lock
     */
    static LockDocument parse(byte[] document) {
        DavElement root = DavElement.parse(document);
        boolean isShared = hasScope(root, "shared");
        boolean isWrite =
                root.child("locktype").flatMap(type -> type.child("write")).isPresent();
        if (!root.name().isDav("lockinfo") || !isWrite || (!isShared && !hasScope(root, "exclusive"))) {
            throw new HttpException(400, "LOCK body must be a DAV:lockinfo for an exclusive or shared write lock");
        }
        String owner = root.child("owner").map(DavElement::content).orElse("");
        if (owner.length() <= MAX_OWNER_CHARACTERS) return new LockDocument(isShared, owner);
        throw new HttpException(
                400, "lock owner must be at most " + MAX_OWNER_CHARACTERS + " characters, got " + owner.length());
    }

    private static boolean hasScope(DavElement root, String scope) {
        return root.child("lockscope").flatMap(found -> found.child(scope)).isPresent();
    }
}
