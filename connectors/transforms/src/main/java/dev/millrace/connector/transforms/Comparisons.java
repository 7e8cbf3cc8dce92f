package dev.millrace.connector.transforms;

import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a field that is compared with constants of another type only. In CEL, the text '1' just differs from the number 1, so
 * such a filter would drop all records without a word. One thread only.
 */
final class Comparisons {

    private enum Type {
        TEXT("text", "write the constant in quotes, or convert the field with decimal() or timestamp()"),
        NUMBER("a number", "write the constant as a number, without quotes"),
        BOOLEAN("a boolean", "write true or false, without quotes"),
        TIME("a timestamp", "write the constant as timestamp('2026-03-01T00:00:00Z')");

        private final String text;
        private final String remedy;

        Type(String text, String remedy) {
            this.text = text;
            this.remedy = remedy;
        }
    }

    private record Mismatch(Field field, String message) {}

    private static final Set<String> OPERATORS = Set.of("_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_", "@in");

    private final List<CelExpr> comparisons;
    private @Nullable Schema checked;
    private Mismatch[] mismatches = {};

    Comparisons(CelExpr root) {
        List<CelExpr> nodes = ValueFields.nodes(root);
        // A comparison may be meant for other topics, whose field has another type.
        boolean readsTopic = nodes.stream().anyMatch(node -> ValueFields.isVariable(node, "topic"));
        comparisons = nodes.stream()
                .filter(node -> !readsTopic
                        && node.getKind() == Kind.CALL
                        && OPERATORS.contains(node.call().function()))
                .toList();
    }

    /** @throws DataException for such a field, unless it is null: a column without values has no meaningful type */
    @SuppressWarnings("ReferenceEquality") // The records of a source share their schema.
    void check(Struct value) {
        if (value.schema() != checked) {
            mismatches = find(value.schema());
            checked = value.schema();
        }
        for (Mismatch mismatch : mismatches) {
            if (value.get(mismatch.field()) != null) {
                throw new DataException(mismatch.message());
            }
        }
    }

    private Mismatch[] find(Schema schema) {
        Map<Field, List<Type>> constants = new LinkedHashMap<>();
        for (CelExpr comparison : comparisons) {
            List<CelExpr> operands = comparison.call().args();
            for (int i = 0; i < 2; i++) {
                Field field = ValueFields.of(operands.get(i), schema);
                if (field != null) {
                    addTypes(operands.get(1 - i), constants.computeIfAbsent(field, first -> new ArrayList<>()));
                }
            }
        }
        List<Mismatch> found = new ArrayList<>();
        constants.forEach((field, types) -> {
            Type stored = typeOf(field.schema());
            Type own = ResultSchemas.isTime(field.schema()) ? Type.TIME : stored;
            if (stored != null && own != null && !types.isEmpty() && !types.contains(stored) && !types.contains(own)) {
                found.add(new Mismatch(
                        field,
                        "'" + field.name() + "' is " + own.text + ", but is compared with " + types.get(0).text + ": "
                                + own.remedy));
            }
        });
        return found.toArray(new Mismatch[0]);
    }

    private static void addTypes(CelExpr operand, List<Type> types) {
        if (operand.getKind() == Kind.LIST) {
            operand.list().elements().forEach(element -> addTypes(element, types));
        } else if (operand.getKind() == Kind.CALL && operand.call().function().equals("timestamp")) {
            types.add(Type.TIME);
        } else if (operand.getKind() == Kind.CONSTANT) {
            switch (operand.constant().getKind()) {
                case STRING_VALUE -> types.add(Type.TEXT);
                case INT64_VALUE, UINT64_VALUE, DOUBLE_VALUE -> types.add(Type.NUMBER);
                case BOOLEAN_VALUE -> types.add(Type.BOOLEAN);
                default -> {}
            }
        }
    }

    private static @Nullable Type typeOf(Schema schema) {
        return switch (ResultSchemas.kind(schema)) {
            case "string" -> Type.TEXT;
            case "int", "double", "decimal" -> Type.NUMBER;
            case "boolean" -> Type.BOOLEAN;
            case "timestamp" -> Type.TIME;
            default -> null;
        };
    }
}
