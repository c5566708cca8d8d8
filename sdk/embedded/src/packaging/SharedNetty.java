import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * Makes gRPC use the same Netty as the HTTP servers. gRPC bundles a shaded copy so that applications can choose their
 * own version; in an isolated class loader, that copy would only add 100 ms of startup time and 5 MB.
 */
final class SharedNetty {
    private static final String COPY = "io/grpc/netty/shaded/io/netty/";
    private static final String OWN = "io/netty/";
    private static final int UTF8 = 1;

    private SharedNetty() {}

    /** Returns the unshaded name of a file from either copy of Netty. */
    static String name(String file) {
        return file.startsWith(COPY) ? OWN + file.substring(COPY.length()) : file;
    }

    /**
     * Rewrites shaded names in a class's constant pool. Source:
     * https://docs.oracle.com/javase/specs/jvms/se25/html/jvms-4.html
     */
    static byte[] use(byte[] code) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(code));
        ByteArrayOutputStream changed = new ByteArrayOutputStream(code.length);
        DataOutputStream out = new DataOutputStream(changed);
        out.writeLong(in.readLong()); // magic number and version
        int constants = in.readUnsignedShort();
        out.writeShort(constants);
        for (int i = 1; i < constants; i++) {
            int tag = in.readUnsignedByte();
            out.writeByte(tag);
            if (tag == UTF8) {
                out.writeUTF(in.readUTF().replace(COPY, OWN).replace(COPY.replace('/', '.'), OWN.replace('/', '.')));
            } else {
                out.write(in.readNBytes(length(tag)));
                // 8-byte constants occupy two slots.
                if (tag == 5 || tag == 6) i++;
            }
        }
        in.transferTo(out);
        return changed.toByteArray();
    }

    private static int length(int tag) throws IOException {
        return switch (tag) {
            case 7, 8, 16, 19, 20 -> 2;
            case 15 -> 3;
            case 3, 4, 9, 10, 11, 12, 17, 18 -> 4;
            case 5, 6 -> 8;
            default -> throw new IOException("unknown constant pool tag " + tag);
        };
    }
}
