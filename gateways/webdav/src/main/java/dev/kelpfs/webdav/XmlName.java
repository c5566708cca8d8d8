package dev.kelpfs.webdav;

import dev.kelpfs.core.XmlText;

/**
 * A qualified element name.
 *
 * @param namespace empty for none
 */
record XmlName(String namespace, String local) {
    private static final String DAV = "DAV:";

    /** Returns a name in the WebDAV namespace. */
    static XmlName dav(String local) {
        return new XmlName(DAV, local);
    }

    boolean isDav(String name) {
        return namespace.equals(DAV) && local.equals(name);
    }

    /**
     * Returns an element with this name.
     *
     * @param content raw XML, which is not escaped; if empty, the element is self-closing
     */
    String element(String content) {
        String start = "<" + local + " xmlns=\"" + XmlText.escape(namespace) + "\"";
        if (namespace.equals(DAV))
            return content.isEmpty() ? "<D:" + local + "/>" : "<D:" + local + ">" + content + "</D:" + local + ">";
        return content.isEmpty() ? start + "/>" : start + ">" + content + "</" + local + ">";
    }
}
