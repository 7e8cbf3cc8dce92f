package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.SqlExpression;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableTransform;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.jspecify.annotations.Nullable;

/** Keeps the records for which a condition holds. A condition that needs a value keeps tombstones, so deletions arrive. The record for an empty table always stays. */
public final class ExpressionFilter<R extends ConnectRecord<R>> extends RecordPlugin implements TableTransform<R> {

    private final ExpressionMatches<R> condition = new ExpressionMatches<>();
    private LanguageChoice language = LanguageChoice.CEL;

    @Override
    public ConfigDef config() {
        return ExpressionMatches.definition(ExpressionFilter::validate, "An expression in SQL or CEL");
    }

    private static void validate(String text) {
        if (languageOf(text).sql() == null) {
            Expression.condition(text);
        }
    }

    private static LanguageChoice languageOf(String text) {
        return LanguageChoice.of(text, true, () -> Expression.condition(text));
    }

    @Override
    void configure(AbstractConfig config) {
        language = languageOf(config.getString(ExpressionMatches.CONDITION));
        if (language.sql() == null) {
            condition.configure(config);
        }
    }

    private boolean passes(R record) {
        SqlExpression sql = language.sql();
        return sql == null
                ? condition.test(record, true)
                : record.value() == null || (sql.evaluate(record.value()).value() instanceof Boolean holds && holds);
    }

    @Override
    public @Nullable R apply(R record) {
        if (TableDescription.isAllOf(record) || passes(record)) {
            return record;
        }
        if (record.value() == null || record.headers().lastWithName(Mirror.REPLACES) == null) {
            return null;
        }
        // The version of a mirror's row before this one may have passed.
        R tombstone = RecordPath.withValue(record, null, null);
        tombstone.headers().remove(TableDescription.HEADER);
        return tombstone;
    }

    @Override
    public boolean isFilter() {
        return true;
    }

    @Override
    public boolean checksTables(Map<String, String> settings) {
        return LanguageChoice.mayBeSql(settings.getOrDefault(ExpressionMatches.CONDITION, ""));
    }

    @Override
    public Map<String, Problem> check(Table table) {
        return language.check(table, ExpressionMatches.CONDITION);
    }
}
