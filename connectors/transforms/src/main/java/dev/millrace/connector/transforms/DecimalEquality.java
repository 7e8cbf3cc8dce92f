package dev.millrace.connector.transforms;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelMutableAst;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import dev.cel.common.navigation.CelNavigableMutableAst;
import dev.cel.common.navigation.CelNavigableMutableExpr;
import java.util.List;
import java.util.Set;

/** Makes a decimal equal to an int or double of the same value. CEL's equality takes no overloads, so its operands are converted. */
final class DecimalEquality {

    /** No expression can spell this name. */
    static final String FUNCTION = "@comparable";

    private static final Set<String> OPERATORS = Set.of("_==_", "_!=_", "@in");

    private DecimalEquality() {}

    /** Wraps the operands of comparisons that may involve a decimal in {@link #FUNCTION}. */
    static CelAbstractSyntaxTree rewrite(CelAbstractSyntaxTree parsed) {
        CelMutableAst tree = CelMutableAst.fromCelAst(parsed);
        List<CelMutableExpr> nodes = CelNavigableMutableAst.fromAst(tree)
                .getRoot()
                .allNodes()
                .map(CelNavigableMutableExpr::expr)
                .toList();
        long id = nodes.stream().mapToLong(CelMutableExpr::id).max().orElse(0);
        for (CelMutableExpr node : nodes) {
            if (node.getKind() == Kind.CALL
                    && OPERATORS.contains(node.call().function())
                    && node.call().args().stream().allMatch(DecimalEquality::mayBeNumber)) {
                for (int i = 0; i < 2; i++) {
                    node.call()
                            .setArg(
                                    i,
                                    CelMutableExpr.ofCall(
                                            ++id,
                                            CelMutableCall.create(
                                                    FUNCTION, node.call().args().get(i))));
                }
            }
        }
        return CelAbstractSyntaxTree.newParsedAst(tree.toParsedAst().getExpr(), parsed.getSource());
    }

    private static boolean mayBeNumber(CelMutableExpr operand) {
        return operand.getKind() != Kind.CONSTANT
                || switch (operand.constant().getKind()) {
                    case INT64_VALUE, UINT64_VALUE, DOUBLE_VALUE -> true;
                    default -> false;
                };
    }

    static Object comparable(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(DecimalEquality::comparable).toList();
        }
        return value instanceof DecimalValue decimal ? decimal.comparable() : value;
    }
}
