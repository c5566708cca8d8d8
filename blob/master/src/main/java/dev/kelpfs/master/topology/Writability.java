package dev.kelpfs.master.topology;

/** A volume's writability, with the reason if it is not writable. Source: docs/protocol/master.md, Writable volumes. */
sealed interface Writability {
    record Writable() implements Writability {}

    /** The volume has reached the size limit, or will once the assigned files are written. */
    record Full(String reason) implements Writability {}

    record Blocked(String reason) implements Writability {}

    Writability WRITABLE = new Writable();
}
