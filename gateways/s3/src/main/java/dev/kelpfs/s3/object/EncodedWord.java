package dev.kelpfs.s3.object;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Encodes and decodes non-ASCII header text the way S3 returns metadata: {@code =?UTF-8?B?S8O2bG4=?=}. Header strings
 * hold one character per byte. Stateless.
 *
 * <p>Source: RFC 2047, sections 2 and 4; https://docs.aws.amazon.com/AmazonS3/latest/userguide/UsingMetadata.html.
 */
final class EncodedWord {
    private static final Pattern WORD =
            Pattern.compile("=\\?(?<charset>[A-Za-z0-9._-]{1,40})\\?(?<form>[BbQq])\\?(?<text>[!->@-~]*)\\?=");
    private static final Pattern WORD_SEPARATOR = Pattern.compile("(?<=\\?=)[ \t]+(?==\\?)");
    private static final Pattern ESCAPE = Pattern.compile("=([0-9A-Fa-f]{2})");

    private EncodedWord() {}

    /** Returns the header value for stored text, which is unchanged if it is ASCII. */
    static String encode(String stored) {
        if (stored.chars().allMatch(character -> character < 0x80)) return stored;
        byte[] bytes = stored.getBytes(StandardCharsets.ISO_8859_1);
        byte[] text = isUtf8(bytes) ? bytes : stored.getBytes(StandardCharsets.UTF_8);
        return "=?UTF-8?B?" + Base64.getEncoder().encodeToString(text) + "?=";
    }

    /** Decodes the encoded words in a header value for storage. Undecodable words are left unchanged. */
    static String decode(String sent) {
        if (!sent.contains("=?")) return sent;
        // Whitespace between two encoded words is only a separator.
        return WORD.matcher(WORD_SEPARATOR.matcher(sent).replaceAll(""))
                .replaceAll(word ->
                        Matcher.quoteReplacement(decode(word.group(), word.group(1), word.group(2), word.group(3))));
    }

    private static String decode(String word, String charset, String form, String text) {
        try {
            byte[] bytes = form.equalsIgnoreCase("B")
                    ? Base64.getDecoder().decode(text)
                    : ESCAPE.matcher(text.replace('_', ' '))
                            .replaceAll(escape -> Matcher.quoteReplacement(
                                    String.valueOf((char) Integer.parseInt(escape.group(1), 16))))
                            .getBytes(StandardCharsets.ISO_8859_1);
            String decoded = new String(bytes, Charset.forName(charset));
            // Do not decode text that could not be sent back in a header.
            boolean isPrintable = decoded.chars().noneMatch(character -> character < ' ' || character == 0x7f);
            return isPrintable
                    ? new String(decoded.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1)
                    : word;
        } catch (IllegalArgumentException e) {
            return word;
        }
    }

    private static boolean isUtf8(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
