package dev.millrace.connector.transforms;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import java.util.Set;

/** Rewrites the branches of {@code CONDITION ? A : B}, to which CEL's checker allows one type only. */
final class Branches {

    private static final Set<String> CHOICE = Set.of("_?_:_");

    private Branches() {}

    /** Lets null stand beside any type, and a whole number beside a fraction. */
    static CelAbstractSyntaxTree widened(CelAbstractSyntaxTree parsed) {
        TreeEdit edit = new TreeEdit(parsed);
        for (CelMutableCall choice : edit.calls(CHOICE)) {
            for (int i = 1; i <= 2; i++) {
                CelMutableExpr branch = choice.args().get(i);
                boolean isBesideFraction = is(branch, CelConstant.Kind.INT64_VALUE)
                        && is(choice.args().get(3 - i), CelConstant.Kind.DOUBLE_VALUE);
                if (isBesideFraction || is(branch, CelConstant.Kind.NULL_VALUE)) {
                    edit.wrap(choice, i, "dyn");
                }
            }
        }
        return edit.result();
    }

    /** Returns the expression that takes the other branch wherever one is null. Its result shows the type of that null. */
    static CelAbstractSyntaxTree avoidingNull(CelAbstractSyntaxTree parsed) {
        TreeEdit edit = new TreeEdit(parsed);
        for (CelMutableCall choice : edit.calls(CHOICE)) {
            boolean takesFirst = is(choice.args().get(2), CelConstant.Kind.NULL_VALUE);
            if (takesFirst || is(choice.args().get(1), CelConstant.Kind.NULL_VALUE)) {
                choice.setArg(0, CelMutableExpr.ofConstant(choice.args().get(0).id(), CelConstant.ofValue(takesFirst)));
            }
        }
        return edit.result();
    }

    private static boolean is(CelMutableExpr node, CelConstant.Kind kind) {
        return node.getKind() == Kind.CONSTANT && node.constant().getKind() == kind;
    }
}
