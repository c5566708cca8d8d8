package dev.kelpfs.image;

import com.twelvemonkeys.image.ResampleOp;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transforms images on a small dedicated thread pool, so that regular reads and writes are not delayed. A file is not
 * read until memory has been reserved for the file, its decoded pixels and the result. Thread-safe; methods may block.
 */
public final class ImageProcessor implements AutoCloseable {
    /** Number of leading bytes of a file that are needed to read its EXIF orientation. */
    public static final int ORIENTATION_BYTES = 128 << 10;

    /** Maximum number of queued and running requests; further requests are rejected immediately. */
    static final int MAX_REQUESTS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(ImageProcessor.class);
    private static final int THREADS = 2;
    private static final int IDLE_SECONDS = 30;
    private static final Attempt UNCHANGED = new Attempt.Done(new Result.Unchanged());

    private final ImageLimits limits;
    private final ImageMemory memory;
    private final Duration maxWait;
    private final Semaphore requests = new Semaphore(MAX_REQUESTS);
    private final ThreadPoolExecutor threads;

    /**
     * Creates a processor. Threads are started on demand.
     *
     * @param memoryBytes total memory for images being processed or sent
     * @param maxWait how long a request waits for memory
     */
    public ImageProcessor(long memoryBytes, Duration maxWait) {
        this.maxWait = maxWait;
        limits = new ImageLimits(memoryBytes);
        memory = new ImageMemory(memoryBytes);
        threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_REQUESTS),
                Thread.ofPlatform().name("kelp-picture-", 0).daemon().factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Returns the size in bytes of the largest file that can be processed, which leaves half of the memory for decoded
     * pixels.
     */
    public long maxFileBytes() {
        return limits.memoryBytes() / 2;
    }

    /**
     * Crops and resizes an image.
     *
     * @throws IOException if the file cannot be read
     */
    public Result transform(Source file, ImageFormat format, ResizeRequest request)
            throws IOException, InterruptedException {
        return process(file, (content, reservation) -> {
            try (ImageDecoder reader = ImageDecoder.open(content).orElse(null)) {
                if (reader == null) return UNCHANGED;
                GifAnimation animation =
                        format == ImageFormat.GIF ? GifAnimation.of(content).orElse(null) : null;
                if (animation != null) return animated(content, reservation, animation, request);
                Orientation orientation = Orientation.of(Orientation.readExifValue(content));
                int width = reader.width();
                int height = reader.height();
                // Sizes and crops refer to the image as displayed.
                Optional<ResizePlan> plan = ResizePlan.of(
                                request,
                                format,
                                orientation.isSideways() ? height : width,
                                orientation.isSideways() ? width : height)
                        .map(shown -> orientation.toStoredCoordinates(shown, width, height));
                if (plan.isEmpty()) return UNCHANGED;
                return encode(
                        content,
                        reservation,
                        reader,
                        plan.get(),
                        decoded -> ImageEncoder.write(orientation.upright(resized(decoded, plan.get())), format));
            }
        });
    }

    private Attempt animated(
            byte[] file, ImageMemory.Reservation reservation, GifAnimation animation, ResizeRequest request)
            throws IOException {
        Optional<ResizePlan> plan = ResizePlan.of(request, ImageFormat.GIF, animation.width(), animation.height());
        if (plan.isEmpty()) return UNCHANGED;
        Optional<String> pixels = ImageLimits.tooManyPixels(animation.width(), animation.height(), animation.frames());
        if (pixels.isPresent()) return new Attempt.Done(new Result.TooLarge(pixels.get()));
        long bytes = ImageLimits.bytes(file.length, plan.get(), 2L * animation.width() * animation.height())
                + plan.get().pixels() * animation.frames();
        Optional<String> memoryError = limits.tooMuchMemory(bytes, plan.get());
        if (memoryError.isPresent()) return new Attempt.Done(new Result.TooLarge(memoryError.get()));
        if (!reservation.resize(bytes)) return new Attempt.NeedsMore(bytes);
        ResizePlan.Region part = plan.get().part();
        byte[] result = animation.transform(
                file,
                frame -> resized(frame.getSubimage(part.left(), part.top(), part.width(), part.height()), plan.get()));
        reservation.shrinkToResult(result.length);
        return new Attempt.Done(new Result.Changed(result, reservation::close));
    }

    /**
     * Returns whether a JPEG has an EXIF orientation other than upright.
     *
     * @param start the first {@link #ORIENTATION_BYTES} of the file, or all of it if it is shorter
     */
    public static boolean isRotated(byte[] start) {
        return !Orientation.of(Orientation.readExifValue(start)).equals(Orientation.UPRIGHT);
    }

    /**
     * Rotates a JPEG upright according to its EXIF orientation (see {@link #isRotated}). The result has no EXIF
     * orientation tag.
     */
    public Result upright(Source file) throws IOException, InterruptedException {
        return process(file, (content, reservation) -> {
            try (ImageDecoder reader = ImageDecoder.open(content).orElse(null)) {
                if (reader == null) return UNCHANGED;
                Orientation orientation = Orientation.of(Orientation.readExifValue(content));
                var fullImage = new ResizePlan.Region(0, 0, reader.width(), reader.height());
                return encode(
                        content,
                        reservation,
                        reader,
                        new ResizePlan(fullImage, fullImage.width(), fullImage.height()),
                        decoded -> ImageEncoder.write(
                                orientation.upright(ImageEncoder.toPackedInts(decoded)), ImageFormat.JPEG));
            }
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** An image processing task that operates on a file held in memory. */
    private interface Job {
        /**
         * Runs the job.
         *
         * @param reservation the memory reserved so far; the job must grow it if it needs more
         */
        Attempt run(byte[] file, ImageMemory.Reservation reservation) throws IOException;
    }

    private sealed interface Attempt {
        record Done(Result result) implements Attempt {}

        /** The job needs more memory than is currently available. */
        record NeedsMore(long bytes) implements Attempt {}
    }

    /** Transforms and encodes a decoded image. */
    private interface Step {
        byte[] encode(BufferedImage decoded) throws IOException;
    }

    private Result process(Source file, Job job) throws IOException, InterruptedException {
        if (!requests.tryAcquire()) return new Result.Busy();
        try {
            long bytes = limits.initialBytes(file.bytes());
            while (true) {
                Optional<ImageMemory.Reservation> reservation = memory.acquire(bytes, maxWait, file.abandoned());
                if (reservation.isEmpty()) return new Result.Busy();
                switch (attempt(file, job, reservation.get())) {
                    case Attempt.Done(Result result) -> {
                        return result;
                    }
                    // Release the current reservation before waiting for a larger one, to avoid deadlock.
                    case Attempt.NeedsMore(long needed) -> bytes = needed;
                }
            }
        } finally {
            requests.release();
        }
    }

    /** Runs the job once and then releases its memory reservation, unless ownership has passed to the result. */
    private Attempt attempt(Source file, Job job, ImageMemory.Reservation reservation)
            throws IOException, InterruptedException {
        boolean transferred = false;
        try {
            byte[] content = file.content().fetch();
            Attempt attempt = onThread(() -> job.run(content, reservation));
            transferred = attempt instanceof Attempt.Done(Result.Changed _);
            return attempt;
        } finally {
            if (!transferred) reservation.close();
        }
    }

    private Attempt encode(
            byte[] file, ImageMemory.Reservation reservation, ImageDecoder reader, ResizePlan plan, Step step)
            throws IOException {
        Optional<String> pixels = ImageLimits.tooManyPixels(reader.width(), reader.height(), 1);
        if (pixels.isPresent()) return new Attempt.Done(new Result.TooLarge(pixels.get()));
        int subsampling = ImageLimits.step(plan);
        long bytes = ImageLimits.bytes(file.length, plan, reader.heldPixels(plan.part(), subsampling));
        Optional<String> memoryError = limits.tooMuchMemory(bytes, plan);
        if (memoryError.isPresent()) return new Attempt.Done(new Result.TooLarge(memoryError.get()));
        if (!reservation.resize(bytes)) return new Attempt.NeedsMore(bytes);
        byte[] result = step.encode(reader.read(plan.part(), subsampling));
        reservation.shrinkToResult(result.length);
        return new Attempt.Done(new Result.Changed(result, reservation::close));
    }

    private static BufferedImage resized(BufferedImage decoded, ResizePlan plan) {
        BufferedImage image = ImageEncoder.toPackedInts(decoded);
        if (image.getWidth() == plan.width() && image.getHeight() == plan.height()) return image;
        return new ResampleOp(plan.width(), plan.height(), ResampleOp.FILTER_LANCZOS).filter(image, null);
    }

    private Attempt onThread(Callable<Attempt> work) throws InterruptedException {
        FutureTask<Attempt> task = new FutureTask<>(work);
        try {
            threads.execute(task);
        } catch (RejectedExecutionException e) {
            return new Attempt.Done(new Result.Busy());
        }
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) throw error;
            // Decoders throw arbitrary exceptions for corrupt files; treat those files as non-images.
            LOG.debug("failed to decode an image", e.getCause());
            return UNCHANGED;
        }
    }

    /** The result of transforming an image. */
    public sealed interface Result {
        /**
         * The transformed image.
         *
         * @param bytes the encoded image
         * @param onClose must be called once the bytes are no longer needed, to release their memory
         */
        record Changed(byte[] bytes, Runnable onClose) implements Result {}

        /** The file cannot be decoded, or needs no change. */
        record Unchanged() implements Result {}

        /**
         * The image exceeds a limit.
         *
         * @param reason describes the limit that was exceeded and the remedy
         */
        record TooLarge(String reason) implements Result {}

        /** Too many requests are queued, or no memory became available in time. */
        record Busy() implements Result {}
    }

    /**
     * An image file that is not read until memory has been reserved for it.
     *
     * @param bytes the file length
     * @param content reads the whole file; called on the requesting thread, and called again if the job has to restart with
     *     a larger reservation
     * @param abandoned returns whether the client has disconnected
     */
    public record Source(long bytes, Content content, BooleanSupplier abandoned) {
        /** Reads the file. */
        @FunctionalInterface
        public interface Content {
            byte[] fetch() throws IOException, InterruptedException;
        }
    }
}
