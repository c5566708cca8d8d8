import java.util.Arrays;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Get;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.Result;
import org.apache.hadoop.hbase.client.ResultScanner;
import org.apache.hadoop.hbase.client.Scan;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.util.Bytes;

/**
 * HBase test client. "write N" writes rows one at a time starting at number N, and prints the row count after each
 * acknowledged write. "check N" fails unless all rows below N exist with the correct values.
 */
public class Rows {
    private static final TableName NAME = TableName.valueOf("rows");
    private static final byte[] FAMILY = Bytes.toBytes("f");

    public static void main(String[] args) throws Exception {
        Configuration options = HBaseConfiguration.create();
        int number = Integer.parseInt(args[1]);
        try (Connection connection = ConnectionFactory.createConnection(options)) {
            if (args[0].equals("write")) write(connection, number);
            else check(connection, number);
        }
        System.exit(0);
    }

    private static void write(Connection connection, int first) throws Exception {
        try (Admin admin = connection.getAdmin()) {
            if (!admin.tableExists(NAME)) {
                admin.createTable(TableDescriptorBuilder.newBuilder(NAME)
                        .setColumnFamily(ColumnFamilyDescriptorBuilder.of(FAMILY)).build());
            }
            try (Table table = connection.getTable(NAME)) {
                for (int row = first; ; row++) {
                    table.put(new Put(key(row)).addColumn(FAMILY, FAMILY, value(row)));
                    System.out.println(row + 1);
                    // Flush so that, when the server dies, some rows are in store files and others only in the WAL.
                    if (row == first + 1000) admin.flush(NAME);
                }
            }
        }
    }

    private static void check(Connection connection, int rows) throws Exception {
        try (Table table = connection.getTable(NAME); ResultScanner found = table.getScanner(new Scan().withStopRow(key(rows)))) {
            int next = 0;
            for (Result row : found) {
                if (!Arrays.equals(row.getRow(), key(next))) throw new AssertionError("row " + next + " is missing");
                if (!Arrays.equals(row.getValue(FAMILY, FAMILY), value(next))) throw new AssertionError("row " + next + " is corrupt");
                next++;
            }
            if (next != rows) throw new AssertionError("row " + next + " of " + rows + " is missing");
            if (!table.exists(new Get(key(0)))) throw new AssertionError("lookup of the first row by key failed");
        }
    }

    private static byte[] key(int row) {
        return Bytes.toBytes(String.format("%09d", row));
    }

    private static byte[] value(int row) {
        return Bytes.toBytes("value " + row + "-".repeat(row % 200));
    }
}
