package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.LockAttributes;
import dev.kelpfs.wire.filer.Entry;

/**
 * Protection that the S3 gateway gives an object: the object must stay until a time, or as long as a legal hold is on. Pure.
 *
 * <p>Source: docs/protocol/s3.md, Object lock.
 */
final class ObjectLockRules {
    private ObjectLockRules() {}

    /** @param bypassesGovernance true for the S3 gateway, which checks by itself who may end a lock in the mode GOVERNANCE */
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
