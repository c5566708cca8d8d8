package dev.kelpfs.image;

import com.twelvemonkeys.image.ImageUtil;
import com.twelvemonkeys.imageio.stream.ByteArrayImageInputStream;
import java.awt.AlphaComposite;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.w3c.dom.NodeList;

/**
 * An animated GIF. Frames are transformed individually, so the result keeps its animation and timing. Immutable.
 *
 * @param width the canvas width; a frame may cover only part of the canvas
 * @param height the canvas height
 * @param frames the number of frames, at least 2
 */
record GifAnimation(int width, int height, int frames) {
    private static final int SIZE_AT = 6;
    private static final int HEAD_BYTES = 10;
    private static final int COLORS = 256;
    private static final String FRAME_FORMAT = "javax_imageio_gif_image_1.0";
    private static final String CONTROL = "GraphicControlExtension";
    private static final String LOOP = "NETSCAPE";

    /** Returns the animation, or empty if the file is not an animated GIF. */
    static Optional<GifAnimation> of(byte[] file) throws IOException {
        if (file.length < HEAD_BYTES || file[0] != 'G' || file[1] != 'I' || file[2] != 'F') return Optional.empty();
        ImageReader reader = reader(file);
        try {
            int frames = reader.getNumImages(true);
            return frames < 2
                    ? Optional.empty()
                    : Optional.of(new GifAnimation(size(file, SIZE_AT), size(file, SIZE_AT + 2), frames));
        } finally {
            reader.dispose();
        }
    }

    /**
     * Returns the file with every frame transformed.
     *
     * @param change receives the fully composited image of each frame
     */
    byte[] transform(byte[] file, UnaryOperator<BufferedImage> change) throws IOException {
        ImageReader reader = reader(file);
        ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (var stream = new MemoryCacheImageOutputStream(out)) {
            writer.setOutput(stream);
            writer.prepareWriteSequence(null);
            BufferedImage canvas = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
            for (int i = 0; i < frames; i++) {
                IIOMetadataNode frameInfo =
                        (IIOMetadataNode) reader.getImageMetadata(i).getAsTree(FRAME_FORMAT);
                IIOMetadataNode descriptor = child(frameInfo, "ImageDescriptor");
                int left = Integer.parseInt(descriptor.getAttribute("imageLeftPosition"));
                int top = Integer.parseInt(descriptor.getAttribute("imageTopPosition"));
                BufferedImage frame = reader.read(i);
                String disposal = child(frameInfo, CONTROL).getAttribute("disposalMethod");
                BufferedImage before = disposal.equals("restoreToPrevious") ? copy(canvas) : canvas;
                draw(canvas, frame, left, top);
                BufferedImage indexed = ImageUtil.createIndexed(
                        change.apply(canvas),
                        COLORS,
                        Color.WHITE,
                        ImageUtil.DITHER_NONE | ImageUtil.TRANSPARENCY_BITMASK);
                writer.writeToSequence(new IIOImage(indexed, null, frameMetadata(writer, indexed, frameInfo)), null);
                if (disposal.equals("restoreToBackgroundColor"))
                    clear(canvas, left, top, frame.getWidth(), frame.getHeight());
                canvas = before;
            }
            writer.endWriteSequence();
        } finally {
            reader.dispose();
            writer.dispose();
        }
        return out.toByteArray();
    }

    /** Builds metadata for a full-canvas frame, keeping the original frame's delay and loop count. */
    private static IIOMetadata frameMetadata(ImageWriter writer, BufferedImage frame, IIOMetadataNode original)
            throws IOException {
        IIOMetadata metadata = writer.getDefaultImageMetadata(ImageTypeSpecifier.createFromRenderedImage(frame), null);
        IIOMetadataNode root = (IIOMetadataNode) metadata.getAsTree(FRAME_FORMAT);
        IIOMetadataNode control = child(root, CONTROL);
        control.setAttribute("disposalMethod", "restoreToBackgroundColor");
        String delay = child(original, CONTROL).getAttribute("delayTime");
        control.setAttribute("delayTime", delay.isEmpty() ? "0" : delay);
        NodeList extensions = original.getElementsByTagName("ApplicationExtension");
        for (int i = 0; i < extensions.getLength(); i++) {
            IIOMetadataNode extension = (IIOMetadataNode) extensions.item(i);
            if (!extension.getAttribute("applicationID").equals(LOOP)) continue;
            IIOMetadataNode copy = new IIOMetadataNode("ApplicationExtension");
            copy.setAttribute("applicationID", LOOP);
            copy.setAttribute("authenticationCode", extension.getAttribute("authenticationCode"));
            copy.setUserObject(extension.getUserObject());
            child(root, "ApplicationExtensions").appendChild(copy);
        }
        metadata.setFromTree(FRAME_FORMAT, root);
        return metadata;
    }

    private static IIOMetadataNode child(IIOMetadataNode parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        if (found.getLength() > 0) return (IIOMetadataNode) found.item(0);
        IIOMetadataNode created = new IIOMetadataNode(name);
        parent.appendChild(created);
        return created;
    }

    private static void draw(BufferedImage canvas, BufferedImage frame, int left, int top) {
        Graphics2D graphics = canvas.createGraphics();
        graphics.drawImage(frame, left, top, null);
        graphics.dispose();
    }

    private static void clear(BufferedImage canvas, int left, int top, int width, int height) {
        Graphics2D graphics = canvas.createGraphics();
        graphics.setComposite(AlphaComposite.Clear);
        graphics.fillRect(left, top, width, height);
        graphics.dispose();
    }

    private static BufferedImage copy(BufferedImage canvas) {
        BufferedImage copy = new BufferedImage(canvas.getWidth(), canvas.getHeight(), canvas.getType());
        copy.setData(canvas.getRaster());
        return copy;
    }

    private static ImageReader reader(byte[] file) {
        ImageReader reader = ImageIO.getImageReadersByFormatName("gif").next();
        reader.setInput(new ByteArrayImageInputStream(file), false, false);
        return reader;
    }

    private static int size(byte[] file, int at) {
        return (file[at] & 0xff) | (file[at + 1] & 0xff) << 8;
    }
}
