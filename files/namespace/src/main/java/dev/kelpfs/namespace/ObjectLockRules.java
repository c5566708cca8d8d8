package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.LockAttributes;
import dev.kelpfs.wire.filer.Entry;

/**
 * Evaluates S3 Object Lock, which protects an object until its retention date or while a legal hold is on. Stateless.
 *
 * <p>Source: docs/protocol/s3.md, Object Lock.
 */
final class ObjectLockRules {
    private ObjectLockRules() {}

    /**
     * Returns whether the object is protected.
     *
     * @param bypassesGovernance true for the S3 gateway, which authorizes bypassing GOVERNANCE mode itself
     */
    static boolean protects(Entry object, long nowSeconds, boolean bypassesGovernance) {
        if (text(object, LockAttributes.HOLD).equals("ON")) return true;
        String mode = text(object, LockAttributes.MODE);
        if (mode.isEmpty() || (bypassesGovernance && mode.equals("GOVERNANCE"))) return false;
        String until = text(object, LockAttributes.UNTIL);
        return until.matches("[0-9]{1,12}") && Long.parseLong(until) > nowSeconds;
    }

    private static String text(Entry object, String key) {
        return object.getExtendedOrDefault(key, ByteString.EMPTY).toStringUtf8();
    }
}
