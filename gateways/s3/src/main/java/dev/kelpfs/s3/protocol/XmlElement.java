package dev.kelpfs.s3.protocol;

import java.io.ByteArrayInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An XML element from a request, with its children. Namespaces and attributes are ignored, except for a grantee's type.
 * Documents with a DTD or custom entities are rejected.
 */
public final class XmlElement {
    private static final int MAX_DEPTH = 16;
    /**
     * Maximum elements per document, which bounds memory use since a parsed element is far larger than its input.
     * Enough for 10,000 parts with all their fields.
     */
    private static final int MAX_ELEMENTS = 100_000;

    private static final String SCHEMA_INSTANCE = "http://www.w3.org/2001/XMLSchema-instance";
    private static final XMLInputFactory FACTORY = factory();

    private final String name;
    private final String type;
    private final List<XmlElement> children = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();

    private XmlElement(String name, String type) {
        this.name = name;
        this.type = type;
    }

    private static XMLInputFactory factory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        return factory;
    }

    /**
     * Parses a document.
     *
     * @param root the required name of the root element
     * @throws S3Exception MalformedXML if the document is malformed or contains an unknown element
     */
    public static XmlElement parse(byte[] document, String root) {
        try {
            XMLStreamReader reader;
            synchronized (FACTORY) {
                reader = FACTORY.createXMLStreamReader(new ByteArrayInputStream(document));
            }
            XmlElement found = read(reader);
            if (!found.name.equals(root))
                throw S3Error.MALFORMED_XML.failure("expected element " + root + ", got " + found.name);
            KnownElements.require(found);
            return found;
        } catch (XMLStreamException e) {
            throw S3Error.MALFORMED_XML.failure();
        }
    }

    private static XmlElement read(XMLStreamReader reader) throws XMLStreamException {
        Deque<XmlElement> open = new ArrayDeque<>();
        XmlElement root = null;
        int count = 0;
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    String type = reader.getAttributeValue(SCHEMA_INSTANCE, "type");
                    XmlElement element = new XmlElement(reader.getLocalName(), type == null ? "" : type);
                    if (open.isEmpty()) root = element;
                    else open.peek().children.add(element);
                    open.push(element);
                    if (open.size() > MAX_DEPTH || ++count > MAX_ELEMENTS) throw S3Error.MALFORMED_XML.failure();
                }
                case XMLStreamConstants.END_ELEMENT -> open.pop();
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> {
                    if (!open.isEmpty()) open.peek().text.append(reader.getText());
                }
                case XMLStreamConstants.DTD, XMLStreamConstants.ENTITY_REFERENCE ->
                    throw S3Error.MALFORMED_XML.failure();
                default -> {}
            }
        }
        if (root == null) throw S3Error.MALFORMED_XML.failure();
        return root;
    }

    public String name() {
        return name;
    }

    /** Returns the {@code xsi:type} attribute, or an empty string if it is missing. */
    public String type() {
        return type;
    }

    /** Returns the trimmed text directly inside this element. */
    public String text() {
        return text.toString().strip();
    }

    /** Returns the untrimmed text, for keys, which may start or end with a space. */
    public String exactText() {
        return text.toString();
    }

    public List<XmlElement> children() {
        return List.copyOf(children);
    }

    public List<XmlElement> children(String childName) {
        return children.stream().filter(child -> child.name.equals(childName)).toList();
    }

    /** Returns the first child with the given name. */
    public Optional<XmlElement> child(String childName) {
        return children.stream().filter(child -> child.name.equals(childName)).findFirst();
    }

    /** Returns the text of the first child with the given name, or an empty string if there is none. */
    public String text(String childName) {
        return child(childName).map(XmlElement::text).orElse("");
    }
}
