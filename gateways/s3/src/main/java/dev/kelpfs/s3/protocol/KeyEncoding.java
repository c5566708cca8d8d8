package dev.kelpfs.s3.protocol;

/**
 * Encodes keys in listings if the client requests it, because XML cannot represent all characters.
 *
 * @param isEncoded whether keys are percent-encoded
 */
public record KeyEncoding(boolean isEncoded) {
    /**
     * Returns the encoding that a request specifies.
     *
     * @throws S3Exception InvalidArgument for an encoding other than {@code url}
     */
    public static KeyEncoding of(QueryParameters parameters) {
        String type = parameters.text("encoding-type");
        if (type.isEmpty() || type.equals("url")) return new KeyEncoding(!type.isEmpty());
        throw S3Error.INVALID_ARGUMENT.failure("Invalid Encoding Method specified in Request: " + type);
    }

    public String write(String key) {
        return isEncoded ? UriEncoding.encode(key, true) : key;
    }

    /** Writes the {@code EncodingType} element, which tells clients to decode the keys. */
    public void declare(XmlWriter document) {
        if (isEncoded) document.text("EncodingType", "url");
    }
}
