package dev.kelpfs.iceberg;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.inmemory.InMemoryInputFile;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.io.SeekableInputStream;

/** Reaches files through S3 with the properties that the catalog vends, without the 70 MB of Iceberg's AWS bundle. */
public final class VendedFileIO implements FileIO {
    private static final long serialVersionUID = 1;

    private final HashMap<String, String> properties = new HashMap<>();

    /** Called by Iceberg. */
    public VendedFileIO() {}

    @Override
    public void initialize(Map<String, String> vended) {
        properties.putAll(vended);
    }

    @Override
    public Map<String, String> properties() {
        return properties;
    }

    /** Sends an S3 request for the object or bucket at a URL. */
    Reply send(String method, String url, byte[] body) {
        return new SignedClient(
                        properties.get("s3.endpoint"),
                        "s3",
                        properties.get("s3.access-key-id"),
                        properties.get("s3.secret-access-key"),
                        properties.getOrDefault("s3.session-token", ""))
                .send(method, url.substring("s3://".length()), body);
    }

    @Override
    public InputFile newInputFile(String location) {
        return new InputFile() {
            @Override
            public long getLength() {
                return read().getLength();
            }

            @Override
            public SeekableInputStream newStream() {
                return read().newStream();
            }

            private InputFile read() {
                Reply reply = send("GET", location, new byte[0]);
                if (reply.status() == 404) throw new NotFoundException("Location does not exist: %s", location);
                return new InMemoryInputFile(location, reply.expect(200).body());
            }

            @Override
            public String location() {
                return location;
            }

            @Override
            public boolean exists() {
                Reply reply = send("GET", location, new byte[0]);
                return reply.status() != 404 && reply.expect(200).status() == 200;
            }
        };
    }

    @Override
    public OutputFile newOutputFile(String location) {
        return new OutputFile() {
            @Override
            public PositionOutputStream create() {
                return new Upload(location);
            }

            @Override
            public PositionOutputStream createOrOverwrite() {
                return create();
            }

            @Override
            public String location() {
                return location;
            }

            @Override
            public InputFile toInputFile() {
                return newInputFile(location);
            }
        };
    }

    @Override
    public void deleteFile(String location) {
        // Iceberg's tests make up data files outside the bucket.
        if (location.startsWith("s3://")) send("DELETE", location, new byte[0]).expect(204);
    }

    private final class Upload extends PositionOutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final String location;
        private boolean isClosed;

        Upload(String location) {
            this.location = location;
        }

        @Override
        public long getPos() {
            return bytes.size();
        }

        @Override
        public void write(int b) {
            bytes.write(b);
        }

        @Override
        public void close() {
            if (!isClosed) send("PUT", location, bytes.toByteArray()).expect(200);
            isClosed = true;
        }
    }
}
