package dev.kelpfs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** Checks that the launcher can build without tests on a machine that has never built Kelp. */
class LauncherBuildTest {
    private static final String TEST_JARS_XPATH =
            "/project/dependencies/dependency[type='test-jar' and groupId='dev.kelpfs']/artifactId";

    /**
     * A build without tests produces no test jars. The problem is masked wherever an earlier build has installed them.
     */
    @Test
    void onlyTestsDependOnTestJars() throws Exception {
        List<String> violations = new ArrayList<>();
        List<Path> modules = SourceTree.modules();
        for (Path module : modules) {
            Path pom = module.resolve("pom.xml");
            Document project =
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
            NodeList found = (NodeList)
                    XPathFactory.newInstance().newXPath().evaluate(TEST_JARS_XPATH, project, XPathConstants.NODESET);
            for (int i = 0; i < found.getLength(); i++)
                violations.add(
                        SourceTree.ROOT.relativize(pom) + ": " + found.item(i).getTextContent());
        }

        assertThat(modules)
                .as("modules found; too few means that this test checks nothing")
                .hasSizeGreaterThan(8);
        assertThat(violations)
                .as("test jars required by every build; move them to a profile that -Dmaven.test.skip=true disables,"
                        + " as files/filer/pom.xml does")
                .isEmpty();
    }
}
