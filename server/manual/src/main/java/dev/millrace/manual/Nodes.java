package dev.millrace.manual;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Block;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;

/** Reads the tree of a Markdown document. */
final class Nodes {

    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private Nodes() {}

    static Stream<Node> children(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext);
    }

    /** Returns the nodes of a type in a tree, in the order of the text. */
    static <T> Stream<T> all(Node root, Class<T> type) {
        Stream.Builder<T> found = Stream.builder();
        collect(root, type, found);
        return found.build();
    }

    private static <T> void collect(Node node, Class<T> type, Stream.Builder<T> found) {
        if (type.isInstance(node)) {
            found.add(type.cast(node));
        }
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            collect(child, type, found);
        }
    }

    /** Returns the text without markup, on one line. */
    static String text(Node node) {
        return BLANKS.matcher(rawText(node).strip()).replaceAll(" ");
    }

    private static String rawText(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        } else if (node instanceof Code code) {
            return code.getLiteral();
        } else if (node instanceof FencedCodeBlock code) {
            return code.getLiteral();
        } else if (node instanceof IndentedCodeBlock code) {
            return code.getLiteral();
        } else if (node instanceof SoftLineBreak) {
            return " ";
        }
        return children(node)
                .map(Nodes::rawText)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(
                        node instanceof TableRow ? " · " : "", "", node instanceof Block ? " " : ""));
    }
}
