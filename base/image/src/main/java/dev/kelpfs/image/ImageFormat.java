package dev.kelpfs.image;

import java.util.Locale;
import java.util.Optional;

/** The supported image formats, selected by the extension in the request. */
public enum ImageFormat {
    PNG("png", true),
    JPEG("jpeg", true),
    GIF("gif", true),
    /** Decode only: results are encoded as PNG, and cropping is not supported. */
    WEBP("png", false);

    private final String outputFormat;
    private final boolean supportsCrop;

    ImageFormat(String outputFormat, boolean supportsCrop) {
        this.outputFormat = outputFormat;
        this.supportsCrop = supportsCrop;
    }

    /**
     * Returns the format for a file extension.
     *
     * @param extension the case-insensitive extension, including the dot
     */
    public static Optional<ImageFormat> ofExtension(String extension) {
        return switch (extension.toLowerCase(Locale.ROOT)) {
            case ".png" -> Optional.of(PNG);
            case ".jpg", ".jpeg" -> Optional.of(JPEG);
            case ".gif" -> Optional.of(GIF);
            case ".webp" -> Optional.of(WEBP);
            default -> Optional.empty();
        };
    }

    /** Returns the name of the format used to encode transformed images. */
    String outputFormat() {
        return outputFormat;
    }

    boolean supportsCrop() {
        return supportsCrop;
    }
}
