package io.discovery.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** All versions are properties of the root's pom.xml. */
class PomTest {
  private static final Path ROOT_POM = Path.of("pom.xml");

  @Test
  void modulesContainNoVersions() throws Exception {
    List<String> named = new ArrayList<>();
    for (Path pom : Project.files("pom.xml")) {
      boolean root = pom.equals(ROOT_POM);
      for (String kind : List.of("dependency", "plugin", "path")) {
        NodeList uses = document(pom).getElementsByTagName(kind);
        for (int i = 0; i < uses.getLength(); i++) {
          Element use = (Element) uses.item(i);
          String version = child(use, "version");
          boolean fine = version.isEmpty() || (root && version.startsWith("${"));
          if (!fine) {
            named.add(pom + ": " + child(use, "artifactId") + " " + version);
          }
        }
      }
    }
    assertEquals(List.of(), named, "use a property of the root's pom.xml");
  }

  @Test
  void everyModuleIsPartOfTheBuild() {
    List<Path> poms = Project.files("pom.xml");
    assertFalse(poms.isEmpty());
    List<Path> missing = new ArrayList<>();
    for (Path pom : poms) {
      Path directory = pom.getParent();
      if (directory != null) {
        Path above = directory.getParent();
        while (above != null && !poms.contains(above.resolve("pom.xml"))) {
          above = above.getParent();
        }
        Path parent = above == null ? ROOT_POM : above.resolve("pom.xml");
        Path path = above == null ? directory : above.relativize(directory);
        if (!Project.read(parent).contains("<module>" + path + "</module>")) {
          missing.add(pom);
        }
      }
    }
    assertEquals(List.of(), missing, "add it to the <modules> of the parent pom.xml");
  }

  static Element document(Path pom) throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(Project.ROOT.resolve(pom).toFile())
        .getDocumentElement();
  }

  static String child(Element parent, String name) {
    for (var node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node.getNodeName().equals(name)) {
        return node.getTextContent().strip();
      }
    }
    return "";
  }
}
