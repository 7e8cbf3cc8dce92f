package dev.millrace.manual;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;

/** Writes the HTML that leads from a page to others. The order and the names are those of the links on the first page. */
final class Navigation {

    private record Entry(String label, String file) {}

    /** The links below a heading of the first page, or those in a row of a table there. */
    private record Group(String label, boolean folds, List<Entry> entries) {}

    private final List<Group> groups = new ArrayList<>();

    Navigation(Page index) {
        for (Node block : Nodes.children(index.document()).toList()) {
            if (block instanceof Heading second && second.getLevel() == 2) {
                groups.add(new Group(Nodes.text(block), false, new ArrayList<>()));
            } else if (block instanceof TableBlock) {
                for (TableRow row : Nodes.all(block, TableRow.class).skip(1).toList()) {
                    groups.add(new Group(Nodes.text(row.getFirstChild()), true, entries(row)));
                }
            } else if (!groups.isEmpty()) {
                groups.get(groups.size() - 1).entries().addAll(entries(block));
            }
        }
    }

    private static List<Entry> entries(Node block) {
        return new ArrayList<>(Nodes.all(block, Link.class)
                .map(link -> new Entry(Nodes.text(link), link.getDestination()))
                .toList());
    }

    /** Returns the side bar. A row's links are folded, unless they lead to the page or to its folder. */
    String contents(Page page) {
        String folder = page.name().replaceFirst("/[^/]*$", "");
        boolean listed = groups.stream().anyMatch(group -> position(group, page) >= 0);
        List<String> current =
                listed ? List.of(page.name() + ".html") : List.of(folder + ".html", folder + "/index.html");
        var html = new StringBuilder();
        for (Group group : groups) {
            String links = group.entries().stream()
                    .map(entry -> link(page, entry, current.contains(entry.file()) ? " aria-current=\"true\"" : ""))
                    .collect(joining("\n"));
            boolean open = group.entries().stream().map(Entry::file).anyMatch(current::contains);
            html.append(
                    !group.folds()
                            ? "<h2>%s</h2>\n%s\n".formatted(escape(group.label()), links)
                            : "<details%s><summary>%s</summary>\n%s</details>\n"
                                    .formatted(open ? " open" : "", escape(capitalized(group.label())), links));
        }
        return html.toString();
    }

    /** Returns the links to the page before and the page after, within the guide. */
    String neighbors(Page page) {
        Group guide = groups.get(0);
        int position = position(guide, page);
        String previous = position > 0 ? link(page, guide.entries().get(position - 1), " rel=\"prev\"") : "";
        boolean hasNext = position >= 0 && position + 1 < guide.entries().size();
        return previous + (hasNext ? link(page, guide.entries().get(position + 1), " rel=\"next\"") : "");
    }

    /** Returns the links to the page's own headings. */
    static String outline(Page page) {
        return Nodes.all(page.document(), Heading.class)
                .filter(heading -> heading.getLevel() == 2)
                .map(heading -> "<a href=\"#%s\">%s</a>".formatted(page.anchor(heading), escape(Nodes.text(heading))))
                .collect(joining("\n"));
    }

    private static int position(Group group, Page page) {
        return group.entries().stream().map(Entry::file).toList().indexOf(page.name() + ".html");
    }

    private static String link(Page from, Entry to, String attributes) {
        return "<a href=\"" + escape(Links.root(from.name()) + to.file()) + "\"" + attributes + ">"
                + escape(capitalized(to.label())) + "</a>";
    }

    static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
