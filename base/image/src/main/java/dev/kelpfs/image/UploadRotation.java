package dev.kelpfs.image;

import dev.kelpfs.content.upload.UploadedFile;
import dev.kelpfs.http.HttpException;
import java.io.IOException;
import java.util.Optional;

/**
 * Rotates uploaded JPEG images upright according to their EXIF orientation.
 *
 * @param enabled whether rotation is enabled
 */
public record UploadRotation(ImageProcessor processor, boolean enabled) {
    /** Returns whether {@link #apply} must be called for a file. May be called from any thread. */
    public boolean appliesTo(UploadedFile file) {
        return enabled
                && !file.head().compressed()
                && (file.head().mime().equals("image/jpeg")
                        || ImageFormat.ofExtension(extension(file.head().name()))
                                .filter(ImageFormat.JPEG::equals)
                                .isPresent());
    }

    /**
     * Rotates an image. Intended for virtual threads.
     *
     * @return empty if the file is already upright, not an image, or too large
     * @throws HttpException 503 if too many images are being processed
     */
    public Optional<ImageProcessor.Result.Changed> apply(UploadedFile file) throws IOException, InterruptedException {
        long bytes = file.bytes();
        if (bytes > processor.maxFileBytes()) return Optional.empty();
        if (!ImageProcessor.isRotated(file.start(ImageProcessor.ORIENTATION_BYTES))) return Optional.empty();
        return switch (processor.upright(
                new ImageProcessor.Source(bytes, () -> file.start((int) bytes), () -> false))) {
            case ImageProcessor.Result.Changed upright -> Optional.of(upright);
            case ImageProcessor.Result.Unchanged _, ImageProcessor.Result.TooLarge _ -> Optional.empty();
            case ImageProcessor.Result.Busy _ -> throw ImageResponses.busy();
        };
    }

    private static String extension(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? "" : name.substring(dot);
    }
}
