package dev.millrace.manual;

import java.net.URI;
import java.util.Set;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.Link;
import org.commonmark.node.Text;

/** Turns the links between the project's files into links between the site's files. */
final class Links {

    private static final String DOCS = "/docs/";

    private final Set<String> files;

    /** @param files the paths of the site's files */
    Links(Set<String> files) {
        this.files = files;
    }

    /** Returns the name of a Markdown file's page, for a path such as {@code docs/README.md}. */
    static String pageName(String path) {
        return path.equals(Manual.CHANGELOG)
                ? "changelog"
                : path.replaceFirst("^docs/", "").replaceFirst("\\.md$", "").replaceFirst("\\bREADME$", "index");
    }

    /** Returns the way from a page to the site's root, such as {@code ../}. */
    static String root(String page) {
        return "../".repeat(page.split("/").length - 1);
    }

    /**
     * Rewrites the links of a page. A link to a source file of the API leads to its Javadoc. A link to a file that the site lacks
     * becomes its text and path.
     *
     * @param source the path of the page's Markdown in the project
     */
    void rewrite(Page page, String source) {
        for (Link link : Nodes.all(page.document(), Link.class).toList()) {
            if (link.getDestination().matches("(\\w+:|#).*")) {
                continue;
            }
            URI target = URI.create("/" + source).resolve(link.getDestination());
            String path = target.getPath().replaceFirst("/$", "");
            String fragment = target.getFragment() == null ? "" : "#" + target.getFragment();
            String name =
                    path.startsWith(DOCS) || path.equals("/" + Manual.CHANGELOG) ? pageName(path.substring(1)) : path;
            Stream.of(name + (path.endsWith(".md") ? ".html" : ""), name + "/index.html", Javadoc.pageOf(path))
                    .filter(files::contains)
                    .findFirst()
                    .ifPresentOrElse(
                            file -> link.setDestination(root(page.name()) + file + fragment),
                            () -> replaceByText(link, path.substring(1)));
        }
    }

    private static void replaceByText(Link link, String path) {
        if (path.endsWith(Nodes.text(link))) {
            link.insertBefore(new Code(path));
        } else {
            Nodes.children(link).toList().forEach(link::insertBefore);
            Stream.of(new Text(" ("), new Code(path), new Text(")")).forEach(link::insertBefore);
        }
        link.unlink();
    }
}
