package dev.kelpfs.entry;

import java.util.Comparator;

/** Orders the names in a directory by their UTF-8 bytes, which is equivalent to code point order. */
public final class NameOrder implements Comparator<String> {
    public static final NameOrder BY_BYTES = new NameOrder();

    private NameOrder() {}

    @Override
    public int compare(String left, String right) {
        int length = Math.min(left.length(), right.length());
        for (int i = 0; i < length; i++) {
            char a = left.charAt(i);
            char b = right.charAt(i);
            if (a == b) continue;
            // In UTF-16 order, surrogates sort before U+E000 to U+FFFF, although their code points are larger.
            boolean isSupplementary = Character.isSurrogate(a);
            return isSupplementary == Character.isSurrogate(b) ? Character.compare(a, b) : isSupplementary ? 1 : -1;
        }
        return Integer.compare(left.length(), right.length());
    }
}
