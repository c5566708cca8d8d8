package dev.kelpfs.webdav.lock;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.webdav.xml.DavElement;

/** What LOCK asks for. @param owner XML that says who the client is; may be empty */
record LockDocument(boolean isShared, String owner) {
    /** Every request reads all locks. */
    private static final int MOST_OWNER_CHARACTERS = 1000;

    /** @throws HttpException 400 if it is no {@code lockinfo} that asks for a write lock */
    static LockDocument parse(byte[] document) {
        DavElement root = DavElement.parse(document);
        boolean isShared = hasScope(root, "shared");
        boolean isWrite = root.child("locktype").flatMap(type -> type.child("write")).isPresent();
        if (!root.name().isDav("lockinfo") || !isWrite || (!isShared && !hasScope(root, "exclusive"))) {
            throw new HttpException(400, "LOCK body must be a DAV:lockinfo for an exclusive or shared write lock");
        }
        String owner = root.child("owner").map(DavElement::content).orElse("");
        if (owner.length() <= MOST_OWNER_CHARACTERS) return new LockDocument(isShared, owner);
        throw new HttpException(400, "lock owner must be at most " + MOST_OWNER_CHARACTERS + " characters, got " + owner.length());
    }

    private static boolean hasScope(DavElement root, String scope) {
        return root.child("lockscope").flatMap(found -> found.child(scope)).isPresent();
    }
}
