package dev.kelpfs.console.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.identity.action.Call;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.protocol.Service;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Calls IAM actions as the logged-in user, who must have permission for them. Thread-safe. */
public final class Iam {
    private final IamApi api;

    Iam(IamApi api) {
        this.api = api;
    }

    /** An element of an IAM response. */
    public record Part(Element element) {
        /** Returns the text of the first descendant with this name, or an empty string if there is none. */
        public String text(String name) {
            NodeList found = element.getElementsByTagName(name);
            return found.getLength() == 0 ? "" : found.item(0).getTextContent();
        }

        /** Returns the members of a list element. */
        List<Part> members(String list) {
            List<Part> members = new ArrayList<>();
            NodeList lists = element.getElementsByTagName(list);
            if (lists.getLength() == 0) return members;
            NodeList children = lists.item(0).getChildNodes();
            for (int i = 0; i < children.getLength(); i++)
                if (children.item(i) instanceof Element member) members.add(new Part(member));
            return members;
        }
    }

    /**
     * Calls an action.
     *
     * @param parameters alternating names and values
     * @throws HttpException if the call is rejected; carries the reason
     */
    Part call(PageContext context, String action, String... parameters) throws IOException {
        Map<String, String> form = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2)
            if (!parameters[i + 1].isEmpty()) form.put(parameters[i], parameters[i + 1]);
        Call.Signer signer = new Call.Signer(
                context.session().identity(),
                context.session().key().id(),
                context.session().token(),
                false);
        try {
            return parse(api.respond(
                    new Call(Service.IAM, action, new CallParameters(form), signer, context::conditionKey), "console"));
        } catch (IamException e) {
            throw new HttpException(e.status(), String.valueOf(e.getMessage()));
        }
    }

    /** Decodes a policy document, which IAM returns URL-encoded. */
    static String document(String encoded) {
        return URLDecoder.decode(encoded, UTF_8);
    }

    /** Parses an IAM response. */
    public static Part parse(String document) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            return new Part(factory.newDocumentBuilder()
                    .parse(new ByteArrayInputStream(document.getBytes(UTF_8)))
                    .getDocumentElement());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("the IAM response is not valid XML", e);
        }
    }
}
