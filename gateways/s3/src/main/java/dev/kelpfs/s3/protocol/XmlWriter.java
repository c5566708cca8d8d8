package dev.kelpfs.s3.protocol;

import java.util.ArrayDeque;
import java.util.Deque;

/** Writes an XML document. Element names are not validated; text is escaped. Not thread-safe. */
public final class XmlWriter {
    /** The XML declaration that starts every document. */
    public static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

    private static final String NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/";

    private final StringBuilder out = new StringBuilder(512).append(DECLARATION);
    private final Deque<String> open = new ArrayDeque<>();

    private XmlWriter() {}

    /** Starts a document in the S3 namespace. */
    public static XmlWriter document(String root) {
        XmlWriter xml = new XmlWriter();
        xml.out.append('<').append(root).append(" xmlns=\"").append(NAMESPACE).append("\">");
        xml.open.push(root);
        return xml;
    }

    /** Starts a document without a namespace, for errors. */
    public static XmlWriter plain(String root) {
        return new XmlWriter().open(root);
    }

    public XmlWriter open(String name) {
        out.append('<').append(name).append('>');
        open.push(name);
        return this;
    }

    /**
     * Opens an element with attributes.
     *
     * @param attributes the attributes exactly as they appear in the tag; not escaped
     */
    public XmlWriter open(String name, String attributes) {
        out.append('<').append(name).append(' ').append(attributes).append('>');
        open.push(name);
        return this;
    }

    public XmlWriter close() {
        out.append("</").append(open.pop()).append('>');
        return this;
    }

    /** Writes a text element. */
    public XmlWriter text(String name, String value) {
        out.append('<').append(name).append('>');
        escape(value);
        out.append("</").append(name).append('>');
        return this;
    }

    /** Writes text into the currently open element. */
    public XmlWriter content(String value) {
        escape(value);
        return this;
    }

    public XmlWriter text(String name, long value) {
        return text(name, Long.toString(value));
    }

    public XmlWriter text(String name, boolean value) {
        return text(name, Boolean.toString(value));
    }

    /** Closes all open elements and returns the document. */
    public String end() {
        while (!open.isEmpty()) close();
        return out.toString();
    }

    private void escape(String text) {
        int written = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean isPlain = c >= ' ' && c != '&' && c != '<' && c != '>' && c != '"' && c < 0xfffe;
            if (isPlain) continue;
            out.append(text, written, i);
            written = i + 1;
            switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                // Keys may contain control characters. XML 1.0 does not allow them, but clients accept these
                // references.
                default -> out.append("&#x").append(Integer.toHexString(c)).append(';');
            }
        }
        // A whole string is copied in bulk.
        if (written == 0) out.append(text);
        else out.append(text, written, text.length());
    }
}
