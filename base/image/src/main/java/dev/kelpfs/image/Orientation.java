package dev.kelpfs.image;

import com.twelvemonkeys.imageio.metadata.Directory;
import com.twelvemonkeys.imageio.metadata.Entry;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEG;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEGSegment;
import com.twelvemonkeys.imageio.metadata.jpeg.JPEGSegmentUtil;
import com.twelvemonkeys.imageio.metadata.tiff.TIFF;
import com.twelvemonkeys.imageio.metadata.tiff.TIFFReader;
import com.twelvemonkeys.imageio.stream.ByteArrayImageInputStream;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An image orientation, corresponding to the EXIF values 1 to 8.
 *
 * @param mirrored whether the image is flipped horizontally before rotation
 * @param quarterTurns the number of 90° clockwise rotations that make the image upright
 */
record Orientation(boolean mirrored, int quarterTurns) {
    static final Orientation UPRIGHT = new Orientation(false, 0);

    static final int EXIF_UPRIGHT = 1;

    /**
     * Returns the EXIF orientation value of a JPEG, PNG or WebP file, or the upright value if it is missing or
     * unreadable.
     */
    static int readExifValue(byte[] file) {
        try {
            ByteBuffer chunk = ExifChunk.of(file);
            if (chunk.hasRemaining()) {
                byte[] exif = new byte[chunk.remaining()];
                chunk.get(exif);
                return numberOf(exif);
            }
            for (JPEGSegment segment :
                    JPEGSegmentUtil.readSegments(new ByteArrayImageInputStream(file), JPEG.APP1, "Exif")) {
                byte[] exif = segment.data().readAllBytes();
                if (exif.length > 1) return numberOf(exif);
            }
            return EXIF_UPRIGHT;
        } catch (IOException | RuntimeException e) {
            return EXIF_UPRIGHT;
        }
    }

    private static int numberOf(byte[] exif) throws IOException {
        // The library may leave a trailing zero byte from the Exif marker at the start of the data.
        int start = exif[0] == 0 ? 1 : 0;
        Directory directory = new TIFFReader().read(new ByteArrayImageInputStream(exif, start, exif.length - start));
        Entry entry = directory.getEntryById(TIFF.TAG_ORIENTATION);
        return entry != null && entry.getValue() instanceof Number number ? number.intValue() : EXIF_UPRIGHT;
    }

    static Orientation of(int exifNumber) {
        return switch (exifNumber) {
            case 2 -> new Orientation(true, 0);
            case 3 -> new Orientation(false, 2);
            case 4 -> new Orientation(true, 2);
            case 5 -> new Orientation(true, 3);
            case 6 -> new Orientation(false, 1);
            case 7 -> new Orientation(true, 1);
            case 8 -> new Orientation(false, 3);
            default -> UPRIGHT;
        };
    }

    /** Returns whether width and height are swapped when the image is displayed. */
    boolean isSideways() {
        return quarterTurns % 2 == 1;
    }

    /**
     * Maps a resize plan from display coordinates to stored coordinates, so that the output matches the original plan
     * after it is rotated upright.
     *
     * @param plan the plan for the image as displayed
     * @param width the stored image's width
     * @param height the stored image's height
     */
    ResizePlan toStoredCoordinates(ResizePlan plan, int width, int height) {
        ResizePlan.Region displayed = plan.part();
        int right = displayed.left() + displayed.width();
        int bottom = displayed.top() + displayed.height();
        int left = switch (quarterTurns) {
            case 1 -> displayed.top();
            case 2 -> width - right;
            case 3 -> width - bottom;
            default -> displayed.left();
        };
        int top = switch (quarterTurns) {
            case 1 -> height - right;
            case 2 -> height - bottom;
            case 3 -> displayed.left();
            default -> displayed.top();
        };
        int partWidth = isSideways() ? displayed.height() : displayed.width();
        int partHeight = isSideways() ? displayed.width() : displayed.height();
        if (mirrored) left = width - left - partWidth;
        var part = new ResizePlan.Region(left, top, partWidth, partHeight);
        return isSideways()
                ? new ResizePlan(part, plan.height(), plan.width())
                : new ResizePlan(part, plan.width(), plan.height());
    }

    /**
     * Returns the image rotated upright.
     *
     * @param rotated the image, with packed-int pixels
     */
    BufferedImage upright(BufferedImage rotated) {
        int width = rotated.getWidth();
        int height = rotated.getHeight();
        if (equals(UPRIGHT)) return rotated;
        BufferedImage result =
                new BufferedImage(isSideways() ? height : width, isSideways() ? width : height, rotated.getType());
        int[] row = new int[width];
        for (int y = 0; y < height; y++) {
            rotated.getRGB(0, y, width, 1, row, 0, width);
            for (int column = 0; column < width; column++) {
                int x = mirrored ? width - 1 - column : column;
                switch (quarterTurns) {
                    case 1 -> result.setRGB(height - 1 - y, x, row[column]);
                    case 2 -> result.setRGB(width - 1 - x, height - 1 - y, row[column]);
                    case 3 -> result.setRGB(y, width - 1 - x, row[column]);
                    default -> result.setRGB(x, y, row[column]);
                }
            }
        }
        return result;
    }
}
