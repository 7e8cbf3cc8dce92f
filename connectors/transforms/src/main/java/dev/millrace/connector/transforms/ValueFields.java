package dev.millrace.connector.transforms;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableExpr;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Finds the fields of the value in a parsed expression. */
final class ValueFields {

    private ValueFields() {}

    static List<CelExpr> nodes(CelExpr root) {
        return CelNavigableExpr.fromExpr(root)
                .allNodes()
                .map(CelNavigableExpr::expr)
                .toList();
    }

    /** Returns the field that a node such as {@code value.a} or {@code value['a']} reads; null for any other node. */
    static @Nullable Field of(CelExpr node, Schema value) {
        if (node.getKind() == Kind.SELECT && !node.select().testOnly()) {
            return isVariable(node.select().operand(), "value")
                    ? value.field(node.select().field())
                    : null;
        }
        if (node.getKind() != Kind.CALL || !node.call().function().equals("_[_]")) {
            return null;
        }
        CelExpr index = node.call().args().get(1);
        boolean isName =
                index.getKind() == Kind.CONSTANT && index.constant().getKind() == CelConstant.Kind.STRING_VALUE;
        return isName && isVariable(node.call().args().get(0), "value")
                ? value.field(index.constant().stringValue())
                : null;
    }

    static boolean isVariable(CelExpr node, String name) {
        return node.getKind() == Kind.IDENT && node.ident().name().equals(name);
    }

    /** Lists the fields of an expression with their types, for a message. */
    static String describe(CelExpr root, Schema value) {
        return nodes(root).stream()
                .map(node -> of(node, value))
                .filter(Objects::nonNull)
                .map(field -> "'" + field.name() + "' has type " + ResultSchemas.kind(field.schema()))
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
