package dev.kelpfs.s3.multipart;

import dev.kelpfs.filesystem.RangeSource;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.body.ChecksumAlgorithm;
import dev.kelpfs.s3.body.ChecksumStream;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.encryption.EncryptionHeaders;
import dev.kelpfs.s3.object.CopyHandler;
import dev.kelpfs.s3.object.CopySource;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Handles UploadPartCopy, which stores a range of another object as a part. */
public final class PartCopy {
    private static final Pattern RANGE = Pattern.compile("bytes=([0-9]{1,18})-([0-9]{1,18})");

    private final ObjectTree objects;
    private final PartWriter parts;
    private final Encryption encryption;

    public PartCopy(ObjectTree objects, PartWriter parts, Encryption encryption) {
        this.encryption = encryption;
        this.objects = objects;
        this.parts = parts;
    }

    public Response handle(S3Call call) throws IOException {
        int number = PartWriter.number(call);
        Entry upload = parts.upload(call);
        StoredObject source = CopySource.require(call, objects);
        RangeSource plain = encryption.readSource(call.request().headers(), source.entry());
        long from = 0;
        long count = source.bytes();
        String range = call.header("x-amz-copy-source-range");
        if (!range.isEmpty()) {
            Matcher bounds = RANGE.matcher(range);
            if (!bounds.matches())
                throw S3Error.INVALID_ARGUMENT.failure(
                        "x-amz-copy-source-range must be bytes=first-last, got " + range);
            from = Long.parseLong(bounds.group(1));
            long last = Long.parseLong(bounds.group(2));
            if (last < from || last >= source.bytes()) {
                throw S3Error.INVALID_RANGE
                        .failure("the source has " + source.bytes() + " bytes, so range " + range
                                + " is not satisfiable")
                        .with("RangeRequested", range)
                        .with("ActualObjectSize", source.bytes());
            }
            count = last - from + 1;
        }
        Optional<ChecksumAlgorithm> algorithm = DeclaredChecksum.of(upload).map(DeclaredChecksum::algorithm);
        call.early()
                .allow(head -> EncryptionHeaders.describe(CopySource.describe(head, source), upload.getExtendedMap()));
        try (ChecksumStream content = new ChecksumStream(plain.open(from, count), algorithm)) {
            StoredObject part = parts.write(call, number, upload, content, count, content::checksum);
            Response response = XmlResponses.of(
                    CopyHandler.describe(XmlWriter.document("CopyPartResult"), part, content.checksum()));
            EncryptionHeaders.describe(response, part.entry().getExtendedMap());
            return CopySource.describe(response, source);
        }
    }
}
