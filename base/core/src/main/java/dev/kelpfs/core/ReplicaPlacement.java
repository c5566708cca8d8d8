package dev.kelpfs.core;

/**
 * The replica placement policy of a volume. {@code xyz} requests, in addition to the first replica, x replicas in other
 * data centers, y on other racks in the same data center, and z on other servers in the same rack. Stored on disk as
 * one byte: {@code 100x + 10y + z}.
 *
 * <p>Source: docs/protocol/disk-format.md, Replica placement.
 */
public record ReplicaPlacement(int otherDataCenters, int otherRacks, int otherServers) {
    /** A single replica. */
    public static final ReplicaPlacement SINGLE = new ReplicaPlacement(0, 0, 0);

    public ReplicaPlacement {
        if (otherDataCenters < 0
                || otherRacks < 0
                || otherRacks > 9
                || otherServers < 0
                || otherServers > 9
                || byteOf(otherDataCenters, otherRacks, otherServers) > 255) {
            throw new IllegalArgumentException("replication must be a three-digit number no greater than 255, got "
                    + otherDataCenters + otherRacks + otherServers);
        }
    }

    /**
     * Parses up to three digits. Shorter input is left-padded with zeros, so the empty string means 000.
     *
     * @throws IllegalArgumentException if the text is longer than three characters, contains a non-digit, or exceeds
     *     255
     */
    public static ReplicaPlacement parse(String text) {
        if (text.length() > 3) throw unexpected(text);
        int[] digits = new int[3];
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < '0' || c > '9') throw unexpected(text);
            digits[3 - text.length() + i] = c - '0';
        }
        if (byteOf(digits[0], digits[1], digits[2]) > 255) throw unexpected(text);
        return new ReplicaPlacement(digits[0], digits[1], digits[2]);
    }

    /** Decodes the byte form used in superblocks and messages. */
    public static ReplicaPlacement fromByte(int value) {
        int b = value & 0xff;
        return new ReplicaPlacement(b / 100, b / 10 % 10, b % 10);
    }

    public int toByte() {
        return byteOf(otherDataCenters, otherRacks, otherServers);
    }

    /** Returns the total number of replicas, including the first. */
    public int replicaCount() {
        return otherDataCenters + otherRacks + otherServers + 1;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ReplicaPlacement that && toByte() == that.toByte();
    }

    @Override
    public int hashCode() {
        return toByte();
    }

    @Override
    public String toString() {
        return "" + otherDataCenters + otherRacks + otherServers;
    }

    private static int byteOf(int x, int y, int z) {
        return 100 * x + 10 * y + z;
    }

    private static IllegalArgumentException unexpected(String text) {
        return new IllegalArgumentException("unexpected replication type: " + text
                + "; expected three digits xyz no greater than 255, for example 001 for one additional replica on"
                + " another server in the same rack");
    }
}
