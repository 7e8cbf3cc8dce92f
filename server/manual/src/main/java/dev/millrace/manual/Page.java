package dev.millrace.manual;

import dev.millrace.manual.Section.Passage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** A parsed page of the manual. Its headings have the anchors that GitHub gives them, and its tables' rows have numbers. */
final class Page {

    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

    private final String name;
    private final Node document;
    private final Map<Node, String> anchors = new HashMap<>();

    /** @param name the path in the site, without an extension */
    Page(String name, String markdown) {
        this.name = name;
        this.document = PARSER.parse(markdown);
        Nodes.all(document, HtmlBlock.class)
                .filter(html -> html.getLiteral().startsWith("<!--"))
                .toList()
                .forEach(Node::unlink);
        Nodes.all(document, Heading.class).forEach(heading -> anchors.put(heading, newAnchor(heading)));
        // The anchor of a heading has no dot.
        Nodes.all(document, TableRow.class).forEach(row -> anchors.put(row, "row." + anchors.size()));
    }

    private String newAnchor(Heading heading) {
        String words = Nodes.text(heading)
                .toLowerCase(Locale.ROOT)
                .replaceAll("(?U)[^\\w -]", "")
                .replace(' ', '-');
        String anchor = words;
        for (int repeat = 1; anchors.containsValue(anchor); repeat++) {
            anchor = words + "-" + repeat;
        }
        return anchor;
    }

    String name() {
        return name;
    }

    Node document() {
        return document;
    }

    String title() {
        return Nodes.all(document, Heading.class).findFirst().map(Nodes::text).orElse(name);
    }

    String anchor(Node node) {
        return anchors.getOrDefault(node, "");
    }

    /** Returns the HTML of the text. HTML in the Markdown is shown as text. */
    String html() {
        return HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .escapeHtml(true)
                .attributeProviderFactory(
                        context -> (node, tag, attributes) -> attributes.compute("id", (id, none) -> anchors.get(node)))
                .build()
                .render(document)
                .replace("<table>", "<div class=\"table\"><table>")
                .replace("</table>", "</table></div>");
    }

    List<Section> sections() {
        String title = title();
        List<Section> sections = new ArrayList<>();
        var section = new Section(name, title, title, "", new ArrayList<>());
        for (Node block : Nodes.children(document).toList()) {
            if (block instanceof Heading) {
                sections.add(section);
                section = new Section(name, title, Nodes.text(block), anchor(block), new ArrayList<>());
            } else {
                section.passages().addAll(passages(block, section.anchor()).toList());
            }
        }
        sections.add(section);
        return sections.stream().filter(each -> !each.passages().isEmpty()).toList();
    }

    private Stream<Passage> passages(Node block, String anchor) {
        if (block instanceof TableBlock) {
            List<TableRow> rows = Nodes.all(block, TableRow.class).toList();
            int column = Nodes.children(rows.get(0)).map(Nodes::text).toList().indexOf("message");
            return rows.stream()
                    .skip(1)
                    .map(row -> new Passage(
                            Nodes.text(row), anchor(row), false, column < 0 ? List.of() : messages(row, column)));
        }
        return (block instanceof ListBlock ? Nodes.children(block) : Stream.of(block))
                .map(node -> new Passage(Nodes.text(node), anchor, node instanceof FencedCodeBlock, List.of()));
    }

    private static List<List<String>> messages(TableRow row, int column) {
        return Nodes.all(Nodes.children(row).toList().get(column), Code.class)
                .map(quote -> List.of(quote.getLiteral().split("…")))
                .toList();
    }
}
