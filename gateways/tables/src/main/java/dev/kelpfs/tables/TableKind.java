package dev.kelpfs.tables;

import dev.kelpfs.tables.TableException.Reason;

/** Tables and views share their names and the layout of their entries. */
public enum TableKind {
    TABLE("Table", Reason.NO_TABLE),
    VIEW("View", Reason.NO_VIEW);

    private final String title;
    private final Reason missing;

    TableKind(String title, Reason missing) {
        this.title = title;
        this.missing = missing;
    }

    TableException notFound(TableName name) {
        return missing.failure(title + " does not exist: " + name);
    }

    /** Returns the error for creating an entry of the requested kind where one of this kind exists. */
    TableException exists(TableName name, TableKind requested) {
        return Reason.ALREADY_EXISTS.failure(
                title + (requested == this ? "" : " with same name") + " already exists: " + name);
    }

    @Override
    public String toString() {
        return title;
    }
}
