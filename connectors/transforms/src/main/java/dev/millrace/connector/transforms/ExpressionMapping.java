package dev.millrace.connector.transforms;

import dev.millrace.rows.contract.SqlExpression;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableTransform;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.jspecify.annotations.Nullable;

/** Sets parts of a record to the results of expressions, in order, and then removes fields. */
public final class ExpressionMapping<R extends ConnectRecord<R>> extends RecordPlugin implements TableTransform<R> {

    private static final String SET = "set";
    private static final String REMOVE = "remove";

    private List<Assignment> assignments = List.of();
    private List<Function<R, @Nullable R>> removals = List.of();
    private boolean sqlRules;
    private LanguageChoice language = LanguageChoice.CEL;
    private @Nullable SqlAssignment inSql;

    @Override
    public ConfigDef config() {
        return withSqlRules(new ConfigDef()
                .define(
                        SET,
                        ConfigDef.Type.STRING,
                        "",
                        parsedBy(ExpressionMapping::validate),
                        ConfigDef.Importance.HIGH,
                        "Assignments of the form PATH[: TYPE] = EXPRESSION, on separate lines or separated by semicolons.")
                .define(
                        REMOVE,
                        ConfigDef.Type.LIST,
                        "",
                        parsedBy(RecordPath::ofField),
                        ConfigDef.Importance.MEDIUM,
                        "The paths of the fields and headers to remove."));
    }

    @Override
    void configure(AbstractConfig config) {
        sqlRules = config.getBoolean(SQL_RULES);
        String statements = config.getString(SET);
        language = languageOf(statements);
        SqlExpression sql = language.sql();
        inSql = sql == null ? null : new SqlAssignment(statements, sql);
        assignments = sql == null ? Assignments.parse(statements) : List.of();
        removals = config.getList(REMOVE).stream()
                .map(path -> removal(RecordPath.ofField(path)))
                .toList();
    }

    private static void validate(String statements) {
        if (languageOf(statements).sql() == null) {
            Assignments.parse(statements);
        }
    }

    private static LanguageChoice languageOf(String statements) {
        return LanguageChoice.of(SqlAssignment.expressionOf(statements), false, () -> Assignments.parse(statements));
    }

    private Function<R, @Nullable R> removal(RecordPath path) {
        if (path.isInKeyOrValue()) {
            FieldEdit edit = new FieldEdit(path);
            return record -> edit.apply(record, field -> null);
        }
        return record -> record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.timestamp(),
                record.headers().duplicate().remove(path.names().get(0)));
    }

    @Override
    public @Nullable R apply(R record) {
        return map(record, false);
    }

    @Override
    public @Nullable R describe(R madeUp) {
        return map(madeUp, true);
    }

    @Override
    public boolean keepsTopics() {
        return assignments.stream().noneMatch(Assignment::setsTopic);
    }

    @Override
    public boolean checksTables(Map<String, String> settings) {
        return LanguageChoice.mayBeSql(SqlAssignment.expressionOf(settings.getOrDefault(SET, "")));
    }

    @Override
    public Map<String, Problem> check(Table table) {
        return language.check(table, SET);
    }

    private @Nullable R map(R record, boolean schemasOnly) {
        R current = record;
        if (inSql != null) {
            current = schemasOnly ? inSql.describe(record) : inSql.apply(record);
        }
        for (int i = 0; current != null && i < assignments.size(); i++) {
            Assignment next = assignments.get(i);
            current = schemasOnly ? next.describe(current, sqlRules) : next.apply(current, sqlRules);
        }
        for (int i = 0; current != null && i < removals.size(); i++) {
            current = removals.get(i).apply(current);
        }
        return current;
    }
}
