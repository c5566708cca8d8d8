package dev.kelpfs.iceberg.table;

import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.util.List;

/** Who changes a table or view. The catalog reaches files with its own permissions, so it must check the author's. */
public interface Author {
    /** Returns the id of the account that owns what it creates. */
    String account();

    /** Throws unless it may give a table the directory with this key. */
    void requireLocation(TableName table, String key);

    /** Throws unless it may read the object with this key in the table's bucket, whether or not that exists. */
    void requireRead(String key) throws IOException;

    /** Throws unless it may overwrite or delete the object with this key, as the catalog then may on its behalf. */
    void requireWrite(String key) throws IOException;

    default void requireLocations(TableName table, List<String> keys) throws IOException {
        for (String key : keys) {
            requireLocation(table, key);
            requireWrite(key + "/");
        }
    }

    /** Returns the author of the changes that the catalog makes on its own. */
    static Author catalog(TableEntry table) {
        return new Author() {
            @Override
            public String account() {
                return table.owner();
            }

            @Override
            public void requireLocation(TableName name, String key) {}

            @Override
            public void requireRead(String key) {}

            @Override
            public void requireWrite(String key) {}
        };
    }
}
