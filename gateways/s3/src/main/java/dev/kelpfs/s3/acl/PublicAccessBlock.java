package dev.kelpfs.s3.acl;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A bucket's Block Public Access settings. Immutable. Source: docs/protocol/s3.md, Buckets on the filer. */
public record PublicAccessBlock(Set<Setting> parts) {
    /** The bucket attribute that holds the comma-separated names of the enabled settings. */
    public static final String ATTRIBUTE = "Kelp-Public-Access-Block";

    private static final PublicAccessBlock NONE = new PublicAccessBlock(Set.of());
    private static final String ROOT = "PublicAccessBlockConfiguration";

    /** An individual setting. */
    public enum Setting {
        /** Rejects new ACLs that grant public access. */
        BLOCK_PUBLIC_ACLS("BlockPublicAcls"),
        /** Ignores public grants in ACLs. */
        IGNORE_PUBLIC_ACLS("IgnorePublicAcls"),
        /** Rejects new policies that allow public access. */
        BLOCK_PUBLIC_POLICY("BlockPublicPolicy"),
        /** Limits access granted by a public bucket policy to the bucket owner's account. */
        RESTRICT_PUBLIC_BUCKETS("RestrictPublicBuckets");

        private final String text;

        Setting(String text) {
            this.text = text;
        }
    }

    public PublicAccessBlock {
        parts = Set.copyOf(parts);
    }

    /**
     * Returns a bucket's settings; nothing is blocked if they were never set.
     *
     * @param bucket the extended attributes of the bucket's entry
     */
    public static PublicAccessBlock stored(Map<String, ByteString> bucket) {
        ByteString stored = bucket.getOrDefault(ATTRIBUTE, ByteString.EMPTY);
        if (stored.isEmpty()) return NONE;
        Set<String> names = Set.of(stored.toStringUtf8().split(","));
        return new PublicAccessBlock(Arrays.stream(Setting.values())
                .filter(part -> names.contains(part.text))
                .collect(Collectors.toSet()));
    }

    /**
     * Parses the XML document.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception MalformedXML
     */
    public static PublicAccessBlock parse(byte[] document) {
        XmlElement root = XmlElement.parse(document, ROOT);
        Set<Setting> parts = EnumSet.noneOf(Setting.class);
        for (Setting part : Setting.values()) {
            String value = root.text(part.text);
            if (value.equalsIgnoreCase("true")) parts.add(part);
            else if (!value.isEmpty() && !value.equalsIgnoreCase("false")) {
                throw S3Error.MALFORMED_XML.failure(part.text + " must be true or false, got " + value);
            }
        }
        return new PublicAccessBlock(parts);
    }

    /** Returns the settings as an attribute value. */
    public ByteString toAttribute() {
        return ByteString.copyFromUtf8(
                parts.stream().map(part -> part.text).sorted().collect(Collectors.joining(",")));
    }

    public XmlWriter document() {
        XmlWriter xml = XmlWriter.document(ROOT);
        for (Setting part : Setting.values()) xml.text(part.text, parts.contains(part));
        return xml;
    }

    public boolean has(Setting part) {
        return parts.contains(part);
    }
}
