package dev.kelpfs.migrate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of a response document, without its attributes and namespace. Not modified after parsing. */
record Xml(String name, StringBuilder content, List<Xml> children) {
    static Xml parse(byte[] document) throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        Deque<Xml> open = new ArrayDeque<>(List.of(named("")));
        try {
            // Servers send spaces to keep a slow request alive.
            int start = 0;
            while (start < document.length && Character.isWhitespace(document[start])) start++;
            XMLStreamReader reader =
                    factory.createXMLStreamReader(new ByteArrayInputStream(document, start, document.length - start));
            while (reader.hasNext()) {
                switch (reader.next()) {
                    case XMLStreamConstants.START_ELEMENT -> {
                        Xml element = named(reader.getLocalName());
                        open.element().children.add(element);
                        open.push(element);
                    }
                    case XMLStreamConstants.END_ELEMENT -> open.pop();
                    case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA ->
                        open.element().content.append(reader.getText());
                    default -> {}
                }
            }
            return open.element().children.getFirst();
        } catch (XMLStreamException e) {
            throw new IOException("expected an S3 response, got something other than XML", e);
        }
    }

    private static Xml named(String name) {
        return new Xml(name, new StringBuilder(), new ArrayList<>());
    }

    Optional<Xml> child(String childName) {
        return children.stream().filter(child -> child.name.equals(childName)).findFirst();
    }

    /** Returns the elements that a path of names leads to. */
    List<Xml> all(String... path) {
        Stream<Xml> found = Stream.of(this);
        for (String step : path)
            found = found.flatMap(parent -> parent.children.stream()).filter(child -> child.name.equals(step));
        return found.toList();
    }

    /** Returns the text of the first element at a path, or an empty string if there is none. */
    String text(String... path) {
        return all(path).stream()
                .findFirst()
                .map(found -> found.content.toString())
                .orElse("");
    }

    static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
