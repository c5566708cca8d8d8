package dev.kelpfs.image;

import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.InMemoryContent;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import java.io.IOException;

/** Transforms the content of a response if it is an image. For virtual threads. */
public record ImageResponses(ImageProcessor processor) {
    private static final int UNPROCESSABLE = 422;

    /**
     * Transforms an image as requested by the client. Waits for free memory.
     *
     * @param request cancelled when its client disconnects
     * @param content owned by this method; closed, or returned if there is nothing to change
     * @throws HttpException 422 if it is too large, 503 if too many other images are being processed
     */
    public ContentSource transform(Request request, ContentSource content, ImageFormat format, ResizeRequest resize)
            throws IOException, InterruptedException {
        boolean transferred = false;
        try {
            long bytes = content.bytes();
            if (bytes > processor.maxFileBytes()) {
                throw new HttpException(UNPROCESSABLE, "the image is " + bytes + " bytes, which exceeds the processing limit of " + processor.maxFileBytes() + "; request the original without resizing or cropping");
            }
            ImageSource file = new ImageSource(bytes, content::readAll, request::isAbandoned);
            return switch (processor.transform(file, format, resize)) {
                case ImageResult.Changed(byte[] result, Runnable onClose) -> new InMemoryContent(result, onClose);
                case ImageResult.Unchanged _ -> {
                    transferred = true;
                    yield content;
                }
                case ImageResult.TooLarge(String reason) -> throw new HttpException(UNPROCESSABLE, reason);
                case ImageResult.Busy _ -> throw busy();
            };
        } finally {
            if (!transferred) content.close();
        }
    }

    static HttpException busy() {
        return new HttpException(503, "too many images are being processed; try again shortly");
    }
}
