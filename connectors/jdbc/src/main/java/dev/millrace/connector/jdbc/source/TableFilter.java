package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.values.Printable;
import dev.millrace.connector.values.SettingException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;

/** Selects tables by the lists in the settings, and deals them out to tasks. Names match in any letter case. */
final class TableFilter {

    private static final String SINK_OFFSETS = "MILLRACE_SINK_OFFSETS";
    private static final Set<String> ALL_TYPES =
            Set.of("TABLE", "PARTITIONED TABLE", "FOREIGN TABLE", "VIEW", "MATERIALIZED VIEW");

    private final List<String> named;
    private final List<Pattern> included;
    private final List<Pattern> excluded;
    private final Set<String> types;

    TableFilter(AbstractConfig settings) {
        named = settings.getList(SourceSettings.WHITELIST);
        included = patterns(settings, SourceSettings.WHITELIST, SourceSettings.INCLUDE_LIST);
        excluded = patterns(settings, SourceSettings.BLACKLIST, SourceSettings.EXCLUDE_LIST);
        if (!named.isEmpty() && included.size() > named.size()) {
            throw new SettingException(SourceSettings.INCLUDE_LIST, "table.whitelist is set too; remove one of them");
        }
        types = named.isEmpty()
                ? settings.getList(SourceSettings.TABLE_TYPES).stream()
                        .map(type -> type.toUpperCase(Locale.ROOT))
                        .collect(Collectors.toSet())
                : ALL_TYPES;
    }

    private static List<Pattern> patterns(AbstractConfig settings, String names, String expressions) {
        return Stream.concat(
                        settings.getList(names).stream()
                                .map(name -> pattern(names, Pattern.quote(name.replaceAll("[\"`]", "")))),
                        settings.getList(expressions).stream().map(expression -> pattern(expressions, expression)))
                .toList();
    }

    static Pattern pattern(String setting, String expression) {
        try {
            return Pattern.compile(expression, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
        } catch (PatternSyntaxException e) {
            throw new SettingException(
                    setting,
                    "'" + Printable.line(expression) + "' is no regular expression, such as orders_.*: "
                            + e.getDescription());
        }
    }

    boolean isEmpty() {
        return included.isEmpty() && excluded.isEmpty();
    }

    /** Returns whether the user has named each table. */
    boolean isByName() {
        return !named.isEmpty();
    }

    Set<String> types() {
        return types;
    }

    boolean selects(QualifiedName table) {
        return (included.isEmpty() || included.stream().anyMatch(table::matches))
                && excluded.stream().noneMatch(table::matches)
                && (isByName() || !table.name().table().equalsIgnoreCase(SINK_OFFSETS));
    }

    /** Returns the named tables that are not among these. */
    List<String> missing(List<QualifiedName> tables) {
        return IntStream.range(0, named.size())
                .filter(i -> tables.stream().noneMatch(table -> table.matches(included.get(i))))
                .mapToObj(named::get)
                .toList();
    }

    int taskCount(int maxTasks) {
        return isByName() ? Math.min(maxTasks, named.size()) : maxTasks;
    }

    /** Depends on no other table, so that tasks agree whenever they search. */
    int taskOf(QualifiedName table, int taskCount) {
        int number = IntStream.range(0, named.size())
                .filter(i -> table.matches(included.get(i)))
                .findFirst()
                .orElse(table.name().parts().hashCode());
        return Math.floorMod(number, taskCount);
    }
}
