package dev.kelpfs.image;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Encodes images. */
final class ImageEncoder {
    private static final float JPEG_QUALITY = 0.75f;

    private ImageEncoder() {}

    static byte[] write(BufferedImage image, ImageFormat format) throws IOException {
        ImageWriter writer =
                ImageIO.getImageWritersByFormatName(format.outputFormat()).next();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (var out = new MemoryCacheImageOutputStream(file)) {
            writer.setOutput(out);
            ImageWriteParam params = writer.getDefaultWriteParam();
            BufferedImage output = image;
            if (format == ImageFormat.JPEG) {
                params.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
                params.setCompressionQuality(JPEG_QUALITY);
                output = opaque(image);
            }
            writer.write(null, new IIOImage(output, null, null), params);
        } finally {
            writer.dispose();
        }
        return file.toByteArray();
    }

    /** Converts the image to a packed-int type, which all operations support. */
    static BufferedImage toPackedInts(BufferedImage image) {
        int type = image.getColorModel().hasAlpha() ? BufferedImage.TYPE_INT_ARGB : BufferedImage.TYPE_INT_RGB;
        return image.getType() == type ? image : drawn(image, type, new Color(0, true));
    }

    /** Flattens transparent pixels to white, because JPEG has no transparency. */
    private static BufferedImage opaque(BufferedImage image) {
        return image.getColorModel().hasAlpha() ? drawn(image, BufferedImage.TYPE_INT_RGB, Color.WHITE) : image;
    }

    private static BufferedImage drawn(BufferedImage image, int type, Color background) {
        BufferedImage copy = new BufferedImage(image.getWidth(), image.getHeight(), type);
        Graphics2D graphics = copy.createGraphics();
        try {
            graphics.drawImage(image, 0, 0, background.getAlpha() == 0 ? null : background, null);
        } finally {
            graphics.dispose();
        }
        return copy;
    }
}
