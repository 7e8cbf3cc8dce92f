package dev.millrace.manual;

import java.util.Objects;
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

    private Nodes() {}

    static Stream<Node> children(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext);
    }

    /** Returns the nodes of a type in a tree, in the order of the text. */
    static <T> Stream<T> all(Node root, Class<T> type) {
        return Stream.concat(
                Stream.of(root).filter(type::isInstance).map(type::cast),
                children(root).flatMap(child -> all(child, type)));
    }

    /** Returns the text without markup, on one line. */
    static String text(Node node) {
        return rawText(node).strip().replaceAll("\\s+", " ");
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
