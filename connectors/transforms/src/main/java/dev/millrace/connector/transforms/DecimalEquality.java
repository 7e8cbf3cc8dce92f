package dev.millrace.connector.transforms;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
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
        TreeEdit edit = new TreeEdit(parsed);
        for (CelMutableCall comparison : edit.calls(OPERATORS)) {
            if (comparison.args().stream().allMatch(DecimalEquality::mayBeNumber)) {
                edit.wrap(comparison, 0, FUNCTION);
                edit.wrap(comparison, 1, FUNCTION);
            }
        }
        return edit.result();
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
