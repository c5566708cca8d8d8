package dev.kelpfs.image;

import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.InMemoryContent;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import java.io.IOException;

/** Transforms response content if it is an image. Intended for virtual threads. */
public record ImageResponses(ImageProcessor processor) {
    private static final int UNPROCESSABLE = 422;

    /**
     * Transforms an image as requested by the client, blocking until memory is available.
     *
     * @param request the request; the wait is cancelled if its client disconnects
     * @param content the content; this method takes ownership and closes it, or returns it if no change is needed
     * @throws HttpException 422 if the image is too large, or 503 if too many images are being processed
     */
    public ContentSource transform(Request request, ContentSource content, ImageFormat format, ResizeRequest resize)
            throws IOException, InterruptedException {
        boolean transferred = false;
        try {
            long bytes = content.bytes();
            if (bytes > processor.maxFileBytes()) {
                throw new HttpException(
                        UNPROCESSABLE,
                        "the image is " + bytes + " bytes, which exceeds the processing limit of "
                                + processor.maxFileBytes() + "; request the original without resizing or cropping");
            }
            ImageProcessor.Source file = new ImageProcessor.Source(bytes, content::readAll, request::isAbandoned);
            return switch (processor.transform(file, format, resize)) {
                case ImageProcessor.Result.Changed(byte[] result, Runnable onClose) ->
                    new InMemoryContent(result, onClose);
                case ImageProcessor.Result.Unchanged _ -> {
                    transferred = true;
                    yield content;
                }
                case ImageProcessor.Result.TooLarge(String reason) -> throw new HttpException(UNPROCESSABLE, reason);
                case ImageProcessor.Result.Busy _ -> throw busy();
            };
        } finally {
            if (!transferred) content.close();
        }
    }

    static HttpException busy() {
        return new HttpException(503, "too many images are being processed; try again shortly");
    }
}
