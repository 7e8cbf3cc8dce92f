package dev.millrace.connector.transforms;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.millrace.rows.connect.TypeNames;
import java.util.List;
import java.util.Objects;
import java.util.function.IntBinaryOperator;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The type that holds the results of arithmetic for all records of a schema. A single result does not show it: the scale of a
 * quotient varies, and the branches of a condition may differ.
 *
 * @param scale the digits after the point, or {@link #ANY_SCALE}
 */
record NumberType(Width width, int scale) {

    /** Each holds the values of those before it. */
    enum Width {
        INT,
        DOUBLE,
        DECIMAL
    }

    static final int ANY_SCALE = -1;

    private static final NumberType INT = new NumberType(Width.INT, 0);
    private static final NumberType DOUBLE = new NumberType(Width.DOUBLE, ANY_SCALE);

    /** Returns the type of a parsed expression; null if that is no number, or is not known. */
    static @Nullable NumberType of(CelExpr node, Schema value) {
        Field field = ValueFields.of(node, value);
        if (field != null) {
            return of(field.schema());
        }
        return switch (node.getKind()) {
            case CONSTANT -> of(node.constant());
            case CALL -> of(node.call(), value);
            default -> null;
        };
    }

    private static @Nullable NumberType of(Schema field) {
        return switch (ResultSchemas.isTime(field) ? "timestamp" : ResultSchemas.kind(field)) {
            case "int" -> INT;
            case "double" -> DOUBLE;
            case "decimal" -> decimal(Objects.requireNonNullElse(ResultSchemas.scale(field), ANY_SCALE));
            default -> null;
        };
    }

    /** Null is a value of any type, so it counts as the narrowest. */
    private static @Nullable NumberType of(CelConstant constant) {
        return switch (constant.getKind()) {
            case INT64_VALUE, NULL_VALUE -> INT;
            case DOUBLE_VALUE ->
                new NumberType(
                        Width.DOUBLE,
                        Math.max(0, DecimalValue.exact(constant.doubleValue()).scale()));
            default -> null;
        };
    }

    private static @Nullable NumberType of(CelExpr.CelCall call, Schema value) {
        List<CelExpr> operands = call.args();
        return switch (call.function()) {
            case "_+_", "_-_" -> combined(operands, value, Math::max, true);
            case "_*_" -> combined(operands, value, Integer::sum, true);
            case "_/_" -> combined(operands, value, (dividend, divisor) -> ANY_SCALE, true);
            case "_?_:_" -> combined(operands.subList(1, 3), value, Math::max, false);
            case "-_" -> of(operands.get(0), value);
            case "int", "size", "_%_" -> INT;
            case "double" -> DOUBLE;
            case "decimal" -> decimal(operands.size() == 2 ? constant(operands.get(1)) : ANY_SCALE);
            default -> null;
        };
    }

    /** @param computes whether the result is a new number, which as a double may have any digits */
    private static @Nullable NumberType combined(
            List<CelExpr> operands, Schema value, IntBinaryOperator scales, boolean computes) {
        NumberType left = of(operands.get(0), value);
        NumberType right = of(operands.get(1), value);
        if (left == null || right == null) {
            return null;
        }
        Width width = left.width.compareTo(right.width) > 0 ? left.width : right.width;
        if (width == Width.INT) {
            return INT;
        }
        boolean varies = left.scale == ANY_SCALE || right.scale == ANY_SCALE || (computes && width == Width.DOUBLE);
        return new NumberType(width, varies ? ANY_SCALE : scales.applyAsInt(left.scale, right.scale));
    }

    private static int constant(CelExpr scale) {
        boolean isInt = scale.getKind() == CelExpr.ExprKind.Kind.CONSTANT
                && scale.constant().getKind() == CelConstant.Kind.INT64_VALUE;
        return isInt ? (int) Math.min(scale.constant().int64Value(), DecimalValue.SCALE_MAX) : ANY_SCALE;
    }

    private static NumberType decimal(int scale) {
        return new NumberType(Width.DECIMAL, Math.max(scale, ANY_SCALE));
    }

    /** Returns the optional schema; null for an int, which takes its schema from the result. */
    @Nullable
    Schema schema(@Nullable Schema before) {
        if (width != Width.DECIMAL) {
            return width == Width.INT ? null : Schema.OPTIONAL_FLOAT64_SCHEMA;
        }
        if (before != null && equals(of(before))) {
            return FieldAccess.optional(before);
        }
        return TypeNames.optional(scale == ANY_SCALE ? "decimal" : "decimal(" + scale + ")");
    }
}
