package dev.kelpfs.mount.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.mount.kernel.FileAttributes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Packs a node's name and attributes into one byte array, which takes half the memory of separate objects. The first
 * byte is the offset of the name, which extends to the end of the array. The attributes precede the name, mostly as
 * little-endian base-128 varints:
 *
 * <pre>
 * 1 inode u64 | 9 mtime i64 | mode and no-xattrs flag | links | uid | gid | size
 * | blocks implied by the size minus actual blocks | device | ctime minus mtime | atime minus ctime
 * | content fingerprint
 * </pre>
 * Stateless.
 */
final class PackedNode {
    private static final int MAX_HEADER_BYTES = 100;
    private static final int BLOCK_BYTES = 512;
    private static final long UNSIGNED = 0xFFFF_FFFFL;

    private PackedNode() {}

    /** Packs a name without attributes. */
    static byte[] of(byte[] name) {
        byte[] packed = new byte[1 + name.length];
        packed[0] = 1;
        System.arraycopy(name, 0, packed, 1, name.length);
        return packed;
    }

    static byte[] of(byte[] name, FileAttributes file, long stamp) {
        ByteBuffer packed = ByteBuffer.allocate(MAX_HEADER_BYTES + name.length);
        packed.put((byte) 0).putLong(file.inode()).putLong(file.modifiedNs());
        put(packed, (file.mode() & UNSIGNED) << 1 | (file.hasNoXattrs() ? 1 : 0));
        put(packed, file.links() & UNSIGNED);
        put(packed, file.uid() & UNSIGNED);
        put(packed, file.gid() & UNSIGNED);
        put(packed, file.size());
        putSigned(packed, blocks(file.size()) - file.blocks());
        put(packed, file.device() & UNSIGNED);
        putSigned(packed, file.changedNs() - file.modifiedNs());
        putSigned(packed, file.accessedNs() - file.changedNs());
        put(packed, stamp);
        packed.put(0, (byte) packed.position()).put(name);
        return Arrays.copyOf(packed.array(), packed.position());
    }

    static FileAttributes attributes(byte[] packed) {
        ByteBuffer from = ByteBuffer.wrap(packed, 1, packed.length - 1);
        long inode = from.getLong();
        long modified = from.getLong();
        long mode = get(from);
        int links = (int) get(from);
        int uid = (int) get(from);
        int gid = (int) get(from);
        long size = get(from);
        long blocks = blocks(size) - getSigned(from);
        int device = (int) get(from);
        long changed = modified + getSigned(from);
        long accessed = changed + getSigned(from);
        return new FileAttributes(
                inode,
                (int) (mode >>> 1),
                links,
                uid,
                gid,
                size,
                blocks,
                device,
                accessed,
                modified,
                changed,
                (mode & 1) != 0);
    }

    static long stamp(byte[] packed) {
        int start = packed[0] - 1;
        // Only the last byte of a varint has its high bit clear.
        while (packed[start - 1] < 0) start--;
        return get(ByteBuffer.wrap(packed, start, packed.length - start));
    }

    static byte[] name(byte[] packed) {
        return Arrays.copyOfRange(packed, packed[0], packed.length);
    }

    static String nameText(byte[] packed) {
        return new String(packed, packed[0], packed.length - packed[0], UTF_8);
    }

    static boolean hasName(byte[] packed, byte[] name) {
        return Arrays.equals(packed, packed[0], packed.length, name, 0, name.length);
    }

    static byte[] renamed(byte[] packed, byte[] name) {
        byte[] changed = Arrays.copyOf(packed, packed[0] + name.length);
        System.arraycopy(name, 0, changed, packed[0], name.length);
        return changed;
    }

    private static long blocks(long size) {
        return (size >>> 9) + ((size & BLOCK_BYTES - 1) == 0 ? 0 : 1);
    }

    private static void putSigned(ByteBuffer to, long value) {
        put(to, value << 1 ^ value >> 63);
    }

    private static long getSigned(ByteBuffer from) {
        long value = get(from);
        return value >>> 1 ^ -(value & 1);
    }

    private static void put(ByteBuffer to, long value) {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) to.put((byte) (rest | 0x80));
        to.put((byte) rest);
    }

    private static long get(ByteBuffer from) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = from.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) return value;
        }
    }
}
