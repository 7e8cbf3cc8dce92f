package dev.millrace.connector.transforms;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelMutableAst;
import dev.cel.common.CelSource;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import dev.cel.common.navigation.CelNavigableMutableAst;
import dev.cel.common.navigation.CelNavigableMutableExpr;
import java.util.List;
import java.util.Set;

/** A copy of a parsed expression, to be changed in place. */
final class TreeEdit {

    private final CelMutableAst tree;
    private final CelSource source;
    private final List<CelMutableExpr> nodes;
    private long idMax;

    TreeEdit(CelAbstractSyntaxTree parsed) {
        tree = CelMutableAst.fromCelAst(parsed);
        source = parsed.getSource();
        nodes = CelNavigableMutableAst.fromAst(tree)
                .getRoot()
                .allNodes()
                .map(CelNavigableMutableExpr::expr)
                .toList();
        idMax = nodes.stream().mapToLong(CelMutableExpr::id).max().orElse(0);
    }

    CelMutableExpr root() {
        return tree.expr();
    }

    /** Returns the nodes that the expression had before any change. */
    List<CelMutableExpr> nodes() {
        return nodes;
    }

    List<CelMutableCall> calls(Set<String> functions) {
        return nodes.stream()
                .filter(node -> node.getKind() == Kind.CALL
                        && functions.contains(node.call().function()))
                .map(CelMutableExpr::call)
                .toList();
    }

    /** Passes an operand through a function. */
    void wrap(CelMutableCall call, int operand, String function) {
        call.setArg(
                operand,
                CelMutableExpr.ofCall(
                        ++idMax, CelMutableCall.create(function, call.args().get(operand))));
    }

    CelAbstractSyntaxTree result() {
        return CelAbstractSyntaxTree.newParsedAst(tree.toParsedAst().getExpr(), source);
    }
}
