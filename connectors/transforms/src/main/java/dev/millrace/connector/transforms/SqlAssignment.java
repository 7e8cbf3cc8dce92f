package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.Zeros;
import dev.millrace.rows.contract.SqlExpression;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Sets a field of the value to the result of SQL. It is the only statement of its setting, since SQL compares with = too. One thread only. */
final class SqlAssignment {

    private static final Pattern FORM = Pattern.compile("(?s)\\s*(value\\.(?:\\w+|`[^`]+`))\\s*=(?!=)(.*)");

    private final RecordPath target;
    private final SqlExpression expression;
    private final FieldAccess fields = new FieldAccess();

    SqlAssignment(String statement, SqlExpression expression) {
        this.target = RecordPath.of(FORM.matcher(statement).replaceFirst("$1"));
        this.expression = expression;
    }

    /** Returns the text after the equals sign; nothing for a statement of another form. */
    static String expressionOf(String statement) {
        Matcher parts = FORM.matcher(statement);
        return parts.matches() ? parts.group(2) : "";
    }

    <R extends ConnectRecord<R>> R apply(R record) {
        return record.value() == null
                ? record
                : set(record, Assignment.apartFromKey(target, record, expression.evaluate(record.value())));
    }

    <R extends ConnectRecord<R>> @Nullable R describe(R madeUp) {
        if (!(madeUp.value() instanceof Struct row)) {
            return null;
        }
        Schema schema = expression.schemaFor(row.schema(), Set.of());
        return set(madeUp, new SchemaAndValue(schema, Zeros.of(schema)));
    }

    private <R extends ConnectRecord<R>> R set(R record, SchemaAndValue result) {
        return target.withWhole(
                record, fields.with(target.whole(record), target.names().get(0), result));
    }
}
