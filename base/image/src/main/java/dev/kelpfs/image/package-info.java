/**
 * Resizes, crops and rotates images. Start with {@link dev.kelpfs.image.ImageResponses}.
 * {@link dev.kelpfs.image.ResizeRequest} is the client's request, {@link dev.kelpfs.image.ResizePlan} computes the
 * dimensions, and {@link dev.kelpfs.image.ImageProcessor} does the work on a small dedicated thread pool, under a
 * memory limit that is checked before decoding. Images are decoded and encoded with ImageIO and TwelveMonkeys.
 *
 * <p>Source: docs/protocol/volume-server.md, Images, Uploading a file.
 */
@NullMarked
package dev.kelpfs.image;

import org.jspecify.annotations.NullMarked;
