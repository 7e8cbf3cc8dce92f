package dev.millrace.connector.jdbc.source.config;

import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.Printable;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;

/**
 * Names the incrementing or timestamp columns of each table. The first rule that matches counts.
 *
 * @param otherwise the columns of a query, and of tables without a rule
 */
public record ColumnMapping(List<Rule> rules, List<String> otherwise) {

    record Rule(Pattern tables, List<String> columns) {}

    static ColumnMapping of(AbstractConfig settings, String setting, List<String> otherwise) {
        return new ColumnMapping(
                settings.getList(setting).stream()
                        .map(text -> rule(setting, text))
                        .toList(),
                otherwise);
    }

    private static Rule rule(String setting, String text) {
        int colon = text.lastIndexOf(':');
        String columns = text.substring(colon + 1).replaceAll("[\\[\\]]", "").strip();
        if (colon <= 0 || columns.isEmpty()) {
            throw new SettingException(setting, "'" + Printable.line(text) + "' is incomplete; write REGEX:COLUMN");
        }
        return new Rule(
                TableFilter.pattern(setting, text.substring(0, colon).strip()), List.of(columns.split("\\s*\\|\\s*")));
    }

    boolean isEmpty() {
        return rules.isEmpty() && otherwise.isEmpty();
    }

    public List<String> columnsOf(@Nullable QualifiedName table) {
        return rules.stream()
                .filter(rule -> table != null && table.matches(rule.tables()))
                .map(Rule::columns)
                .findFirst()
                .orElse(otherwise);
    }
}
