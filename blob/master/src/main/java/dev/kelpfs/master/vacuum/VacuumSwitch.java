package dev.kelpfs.master.vacuum;

import java.util.function.BooleanSupplier;

/**
 * Enables and disables automatic vacuum on this master. Operators and the admin server have separate switches; the
 * admin server's applies only while it is running. The state is not persisted. Thread-safe.
 */
public final class VacuumSwitch {
    private final BooleanSupplier isAdminServerUp;
    private volatile boolean offByOperator;
    private volatile boolean offByPlugin;

    public VacuumSwitch(BooleanSupplier isAdminServerUp) {
        this.isAdminServerUp = isAdminServerUp;
    }

    /**
     * Sets one of the switches.
     *
     * @param byPlugin true for the admin server's switch, false for the operator switch
     */
    public void set(boolean on, boolean byPlugin) {
        if (byPlugin) offByPlugin = !on;
        else offByOperator = !on;
    }

    public boolean isEnabled() {
        if (offByPlugin && !isAdminServerUp.getAsBoolean()) offByPlugin = false;
        return !offByOperator && !offByPlugin;
    }
}
