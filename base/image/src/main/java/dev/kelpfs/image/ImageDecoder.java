package dev.kelpfs.image;

import com.twelvemonkeys.imageio.stream.ByteArrayImageInputStream;
import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;

/** Decodes an image, detecting the format from the content rather than the name. Not thread-safe. */
final class ImageDecoder implements AutoCloseable {
    private static final Set<String> FORMATS = Set.of("png", "jpeg", "jpg", "gif", "webp");

    private final ImageReader reader;
    private final boolean decodesFullImage;

    private ImageDecoder(ImageReader reader, boolean decodesFullImage) {
        this.reader = reader;
        this.decodesFullImage = decodesFullImage;
    }

    /** Opens a decoder, or returns empty if the file is not in a supported image format. */
    static Optional<ImageDecoder> open(byte[] file) throws IOException {
        var input = new ByteArrayImageInputStream(file);
        for (Iterator<ImageReader> readers = ImageIO.getImageReaders(input); readers.hasNext(); ) {
            ImageReader reader = readers.next();
            String format = reader.getFormatName().toLowerCase(Locale.ROOT);
            if (!FORMATS.contains(format)) {
                reader.dispose();
                continue;
            }
            // Ignore metadata such as text chunks and profiles, which could decompress to any size.
            reader.setInput(input, true, true);
            return Optional.of(new ImageDecoder(reader, format.equals("webp")));
        }
        return Optional.empty();
    }

    int width() throws IOException {
        return reader.getWidth(0);
    }

    int height() throws IOException {
        return reader.getHeight(0);
    }

    /** Returns the number of pixels held in memory while a region is decoded. */
    long heldPixels(ResizePlan.Region part, int step) throws IOException {
        return decodesFullImage ? (long) width() * height() : part.pixels() / ((long) step * step);
    }

    /** Decodes every {@code step}th row and column of a region of the first image. */
    BufferedImage read(ResizePlan.Region part, int step) throws IOException {
        ImageReadParam params = reader.getDefaultReadParam();
        params.setSourceRegion(new Rectangle(part.left(), part.top(), part.width(), part.height()));
        params.setSourceSubsampling(step, step, 0, 0);
        return reader.read(0, params);
    }

    @Override
    public void close() {
        reader.dispose();
    }
}
