package dev.kelpfs.iceberg.table;

import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableName;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Who changes a table or view.
 *
 * @param account the id of the account that owns what it creates
 * @param locationCheck throws unless it may give a table the directory with this key
 */
public record Author(String account, BiConsumer<TableName, String> locationCheck) {
    /** Returns the author of the changes that the catalog makes on its own. */
    static Author catalog(TableEntry table) {
        return new Author(table.owner(), (_, _) -> {});
    }

    void requireLocations(TableName table, List<String> keys) {
        keys.forEach(key -> locationCheck.accept(table, key));
    }
}
