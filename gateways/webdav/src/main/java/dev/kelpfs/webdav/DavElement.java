package dev.kelpfs.webdav;

import dev.kelpfs.core.XmlText;
import dev.kelpfs.http.HttpException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Attr;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.w3c.dom.Text;
import org.xml.sax.SAXException;

/** An element of a request document. Documents with a DTD are rejected. */
record DavElement(Element element) {
    private static final int MAX_DEPTH = 100;

    /**
     * Parses a document and returns its root element.
     *
     * @throws HttpException 400 if it is not well-formed XML with namespaces
     */
    static DavElement parse(byte[] document) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(null);
            return new DavElement(
                    parser.parse(new ByteArrayInputStream(document)).getDocumentElement());
        } catch (SAXException e) {
            throw new HttpException(400, "invalid XML in request body: " + e.getMessage());
        } catch (IOException | ParserConfigurationException e) {
            throw new IllegalStateException("unexpected JDK parser failure on in-memory XML", e);
        }
    }

    XmlName name() {
        return new XmlName(element.getNamespaceURI() == null ? "" : element.getNamespaceURI(), element.getLocalName());
    }

    List<DavElement> children() {
        List<DavElement> children = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child) children.add(new DavElement(child));
        }
        return children;
    }

    /** Returns the first child with this name in the WebDAV namespace. */
    Optional<DavElement> child(String name) {
        return children().stream().filter(child -> child.name().isDav(name)).findFirst();
    }

    String text() {
        return element.getTextContent();
    }

    /**
     * Returns the element as self-contained XML that can be embedded in any document.
     *
     * @throws HttpException 400 if it is nested too deeply
     */
    String xml() {
        StringBuilder out = new StringBuilder();
        write(element, out, 0);
        return out.toString();
    }

    /** Like {@link #xml}, but without the element's own tags. */
    String content() {
        StringBuilder out = new StringBuilder();
        writeChildren(element, out, 0);
        return out.toString();
    }

    private static void write(Element element, StringBuilder out, int depth) {
        if (depth > MAX_DEPTH) throw new HttpException(400, "XML nesting exceeds the maximum depth of " + MAX_DEPTH);
        String namespace = element.getNamespaceURI() == null ? "" : element.getNamespaceURI();
        out.append('<')
                .append(element.getLocalName())
                .append(" xmlns=\"")
                .append(XmlText.escape(namespace))
                .append('"');
        NamedNodeMap attributes = element.getAttributes();
        for (int i = 0; i < attributes.getLength(); i++) write((Attr) attributes.item(i), out, i);
        if (element.getFirstChild() == null) {
            out.append("/>");
            return;
        }
        out.append('>');
        writeChildren(element, out, depth);
        out.append("</").append(element.getLocalName()).append('>');
    }

    private static void write(Attr attribute, StringBuilder out, int index) {
        String namespace = attribute.getNamespaceURI();
        if (XMLConstants.XMLNS_ATTRIBUTE_NS_URI.equals(namespace)) return;
        out.append(' ');
        if (XMLConstants.XML_NS_URI.equals(namespace)) {
            out.append("xml:");
        } else if (namespace != null) {
            out.append("xmlns:n")
                    .append(index)
                    .append("=\"")
                    .append(XmlText.escape(namespace))
                    .append("\" n")
                    .append(index)
                    .append(':');
        }
        out.append(attribute.getLocalName())
                .append("=\"")
                .append(XmlText.escape(attribute.getValue()))
                .append('"');
    }

    private static void writeChildren(Element element, StringBuilder out, int depth) {
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child) write(child, out, depth + 1);
            else if (node instanceof Text text) out.append(XmlText.escape(text.getData()));
        }
    }
}
