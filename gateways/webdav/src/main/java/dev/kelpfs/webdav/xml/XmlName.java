package dev.kelpfs.webdav.xml;

import dev.kelpfs.core.XmlText;

/**
 * A qualified element name.
 *
 * @param namespace empty for none
 */
public record XmlName(String namespace, String local) {
    private static final String DAV = "DAV:";

    /** Returns a name in the WebDAV namespace. */
    public static XmlName dav(String local) {
        return new XmlName(DAV, local);
    }

    public boolean isDav(String name) {
        return namespace.equals(DAV) && local.equals(name);
    }

    /**
     * Returns an element with this name.
     *
     * @param content raw XML, which is not escaped; if empty, the element is self-closing
     */
    public String element(String content) {
        String start = "<" + local + " xmlns=\"" + XmlText.escape(namespace) + "\"";
        if (namespace.equals(DAV))
            return content.isEmpty() ? "<D:" + local + "/>" : "<D:" + local + ">" + content + "</D:" + local + ">";
        return content.isEmpty() ? start + "/>" : start + ">" + content + "</" + local + ">";
    }
}
