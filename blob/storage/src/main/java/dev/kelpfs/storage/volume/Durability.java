package dev.kelpfs.storage.volume;

/** The kinds of failure that an acknowledged append survives. */
public enum Durability {
    /** Survives a process crash. */
    PROCESS_DEATH,
    /**
     * Also survives a power loss. The volume's data file is synced before the response, with one sync shared by all
     * waiting appends.
     */
    POWER_LOSS
}
