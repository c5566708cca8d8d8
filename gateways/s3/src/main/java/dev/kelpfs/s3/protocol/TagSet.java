package dev.kelpfs.s3.protocol;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Bucket and object tags, and their {@code Tagging} XML document. Stateless. */
public final class TagSet {
    private static final int MAX_KEY_LENGTH = 128;
    private static final int MAX_VALUE_LENGTH = 256;

    private TagSet() {}

    /**
     * Parses a {@code Tagging} document.
     *
     * @param maxTags the maximum number of tags
     * @throws S3Exception InvalidTag or MalformedXML
     */
    public static Map<String, String> parse(byte[] document, int maxTags) {
        Map<String, String> tags = new LinkedHashMap<>();
        XmlElement set =
                XmlElement.parse(document, "Tagging").child("TagSet").orElseThrow(S3Error.MALFORMED_XML::failure);
        for (XmlElement tag : set.children("Tag")) add(tags, text(tag, "Key"), text(tag, "Value"), maxTags);
        return tags;
    }

    private static String text(XmlElement tag, String name) {
        return tag.child(name).map(XmlElement::exactText).orElse("");
    }

    /**
     * Validates and adds a tag.
     *
     * @throws S3Exception InvalidTag
     */
    public static void add(Map<String, String> tags, String key, String value, int maxTags) {
        if (key.isEmpty() || key.length() > MAX_KEY_LENGTH || value.length() > MAX_VALUE_LENGTH) {
            throw S3Error.INVALID_TAG.failure("a tag key must be 1 to 128 characters and its value at most 256");
        }
        if (key.startsWith("aws:"))
            throw S3Error.INVALID_TAG.failure("System tags cannot be added/updated by requester");
        if (tags.put(key, value) != null) throw S3Error.INVALID_TAG.failure("duplicate tag key " + key);
        if (tags.size() > maxTags) throw S3Error.INVALID_TAG.failure("at most " + maxTags + " tags are allowed");
    }

    public static XmlWriter document(Map<String, String> tags) {
        XmlWriter xml = XmlWriter.document("Tagging").open("TagSet");
        new TreeMap<>(tags)
                .forEach((key, value) ->
                        xml.open("Tag").text("Key", key).text("Value", value).close());
        return xml;
    }
}
