package dev.millrace.sql.optimize;

import static java.util.Objects.requireNonNull;

import dev.millrace.sql.plan.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Replaces all nodes of a plan, from the tables upwards. Equal replacements become one object, which makes them quick to compare. */
final class PlanRewrite {

    private final Map<Node, Replacement> replacements = new HashMap<>();
    private final Map<Node, Node> distinct = new HashMap<>();

    private PlanRewrite() {}

    /**
     * Returns new roots with the same columns.
     *
     * @param rule returns the replacement of a node, given those of its inputs
     */
    static List<Node> of(List<Node> roots, BiFunction<Node, List<Replacement>, Replacement> rule) {
        var rewrite = new PlanRewrite();
        for (Node node : Node.inOrder(roots)) {
            Replacement next = rule.apply(
                    node, node.inputs().stream().map(rewrite::replacementOf).toList());
            rewrite.replacements.put(node, new Replacement(rewrite.once(next.node()), next.places()));
        }
        return roots.stream()
                .map(root ->
                        rewrite.once(rewrite.replacementOf(root).whole(root).node()))
                .toList();
    }

    private Replacement replacementOf(Node node) {
        return requireNonNull(replacements.get(node));
    }

    private Node once(Node node) {
        Node known = distinct.get(node);
        if (known == null) {
            known = NodeCopy.on(node, node.inputs().stream().map(this::once).toList());
            distinct.put(known, known);
        }
        return known;
    }
}
