package dev.millrace.pipeline.sql;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.RowExpression;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.topic.DecodedValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Computes an expression for the structs of one schema. It converts only the fields that it reads. One thread only. */
final class BoundExpression {

    private record Input(Field field, Conversion toJava, Conversion toSql) {}

    private final List<Input> inputs;
    private final @Nullable Object[] row;
    private final Evaluator evaluator;
    private final Schema schema;

    /** The field that the expression only names. It is copied with its schema. */
    private final @Nullable Field copied;

    /** @param nulls the columns that stand for NULL, which fits any type */
    BoundExpression(RowExpression parsed, boolean isCondition, Schema rows, Set<String> nulls) {
        List<Column> columns = SqlTypes.columns(rows);
        Map<String, Expression> values = new LinkedHashMap<>();
        for (Column column : columns) {
            values.put(
                    column.name(),
                    nulls.contains(column.name())
                            ? new Expression.Literal(null, SqlType.of(ValueType.STRING))
                            : new Expression.Reference(values.size(), column.type()));
        }
        Expression expression = parsed.bind(values, isCondition);
        var result = new Table("", "", List.of(new Column("result", expression.type())), List.of(), false);
        this.inputs = positionsIn(expression)
                .distinct()
                .map(rows.fields()::get)
                .map(field -> new Input(
                        field, ConnectValues.toJava(field.schema()), DecodedValues.reading(columns.get(field.index()))))
                .toList();
        this.row = new Object[columns.size()];
        this.evaluator = Evaluators.of(expression);
        this.copied = expression instanceof Expression.Reference ? inputs.get(0).field() : null;
        this.schema = (copied == null ? SqlTypes.rows(result).fields().get(0) : copied).schema();
    }

    private static Stream<Integer> positionsIn(Expression expression) {
        if (expression instanceof Expression.Call call) {
            return call.arguments().stream().flatMap(BoundExpression::positionsIn);
        }
        return expression instanceof Expression.Reference reference ? Stream.of(reference.column()) : Stream.empty();
    }

    Schema schema() {
        return schema;
    }

    @Nullable
    Object evaluate(Struct struct) throws ValueException {
        if (copied != null) {
            return Fields.value(struct, copied);
        }
        for (Input input : inputs) {
            Object value = Fields.value(struct, input.field());
            row[input.field().index()] =
                    value == null ? null : input.toSql().apply(input.toJava().apply(value));
        }
        return ConnectValues.toConnect(schema, DecodedValues.written(evaluator.evaluate(row)));
    }
}
