package dev.millrace.sql.optimize;

import static java.util.Objects.requireNonNull;

import dev.millrace.sql.plan.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Replaces all nodes of a plan, from the tables upwards. Equal replacements become one object, which makes them quick to compare. */
final class Rewrite {

    private final Map<Node, Selection> replacements = new HashMap<>();
    private final Map<Node, Node> distinct = new HashMap<>();

    private Rewrite() {}

    /**
     * Returns new roots with the same columns.
     *
     * @param rule returns the replacement of a node, given those of its inputs
     */
    static List<Node> of(List<Node> roots, BiFunction<Node, List<Selection>, Selection> rule) {
        var rewrite = new Rewrite();
        for (Node node : Node.inOrder(roots)) {
            Selection next = rule.apply(
                    node, node.inputs().stream().map(rewrite::replacementOf).toList());
            rewrite.replacements.put(node, new Selection(rewrite.once(next.node()), next.places()));
        }
        return roots.stream()
                .map(root ->
                        rewrite.once(rewrite.replacementOf(root).whole(root).node()))
                .toList();
    }

    private Selection replacementOf(Node node) {
        return requireNonNull(replacements.get(node));
    }

    private Node once(Node node) {
        Node known = distinct.get(node);
        if (known == null) {
            known = Rewiring.on(node, node.inputs().stream().map(this::once).toList());
            distinct.put(known, known);
        }
        return known;
    }
}
