package dev.millrace.cli.deploy;

import static java.util.function.Predicate.not;

import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.worker.answer.StateForecast;
import dev.millrace.pipeline.code.CodeFiles;
import dev.millrace.pipeline.job.StateSetting;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.plan.LongSettings;
import dev.millrace.sql.plan.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats the code and the state of a job for a diff. Stateless. */
final class JobChangeText {

    private JobChangeText() {}

    /** Returns the lines for a setting that a plan derives from the code; empty for other settings. */
    static Optional<List<String>> setting(Change.Setting setting, List<Change.Setting> all) {
        return switch (setting.name()) {
            case CodeFiles.SETTING ->
                Optional.of(code(CodeFiles.parse(setting.before()), CodeFiles.parse(setting.after())));
            // A config that another tool has changed may have other digests under the same names.
            case AbstractJobConnector.CODE ->
                changes(all, CodeFiles.SETTING) ? Optional.of(List.of()) : Optional.empty();
            case SqlJob.PLAN_SETTING -> query(setting, changes(all, SqlJob.TEXT_SETTING));
            case SqlJob.TEXT_SETTING ->
                Stream.of(setting.before(), setting.after()).anyMatch(sql -> sql != null && LongSettings.isPacked(sql))
                        ? Optional.of(List.of("  ~ the SQL changes, and is too long to show"))
                        : Optional.empty();
            case StateSetting.NAME ->
                Optional.of(all.size() > 1 ? List.of() : List.of("  ~ the job's stores or record types change"));
            default -> Optional.empty();
        };
    }

    /** The text of a query shows its own change. Without one, the cause is in the tables. */
    private static Optional<List<String>> query(Change.Setting plan, boolean hasOtherText) {
        List<String> before = columns(plan.before());
        List<String> after = columns(plan.after());
        if (before.isEmpty() && after.isEmpty()) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>();
        if (!hasOtherText) {
            lines.add("  ~ the query's plan changes");
            before.stream().filter(not(after::contains)).forEach(line -> lines.add("  - " + line));
            after.stream().filter(not(before::contains)).forEach(line -> lines.add("  + " + line));
        }
        return Optional.of(lines);
    }

    private static List<String> columns(@Nullable String plan) {
        List<String> lines = new ArrayList<>();
        for (Table table : SqlJob.tablesIn(plan)) {
            lines.add(table.name() + ": " + (table.changing() ? "a table" : "events")
                    + (table.key().isEmpty() ? "" : " with the key " + String.join(", ", table.key())));
            table.columns()
                    .forEach(column ->
                            lines.add(table.name() + "." + column.name() + ": " + ExpressionText.of(column.type())));
        }
        return lines;
    }

    private static boolean changes(List<Change.Setting> settings, String name) {
        return settings.stream().anyMatch(setting -> setting.name().equals(name));
    }

    private static List<String> code(Map<String, String> before, Map<String, String> after) {
        List<String> lines = new ArrayList<>();
        before.keySet().stream()
                .filter(name -> !after.containsKey(name))
                .forEach(name -> lines.add("  - code: " + name));
        after.forEach((name, digest) -> {
            if (!before.containsKey(name)) {
                lines.add("  + code: " + name);
            } else if (!digest.equals(before.get(name))) {
                lines.add("  ~ code: " + name + " changes");
            }
        });
        return lines.isEmpty() ? List.of("  ~ code: the order of the jars changes") : lines;
    }

    /** Returns a line for each internal topic that comes, goes or is renamed. A new job has none, unless it finds the state of an earlier one. */
    static List<String> state(Change change, boolean recomputes) {
        boolean isNew = change.action() == Change.Action.CREATE;
        if (recomputes
                || (isNew
                        && change.internalTopics().stream()
                                .allMatch(topic -> topic.fate() == StateForecast.Fate.NEW))) {
            return List.of();
        }
        Stream<String> topics = change.internalTopics().stream()
                .filter(topic ->
                        topic.fate() != StateForecast.Fate.KEPT || !topic.name().equals(topic.topic()))
                .sorted(Comparator.comparing(StateForecast.Topic::fate))
                .map(topic -> "  state " + ChangeText.word(topic.fate()).replace('_', ' ') + ": " + topic.name()
                        + (topic.name().equals(topic.topic()) ? "" : ", in topic " + topic.topic()));
        String remedy = change.outcome() == Change.Outcome.APPLIED
                ? "millrace recompute " + change.connector()
                : "apply --recompute";
        return Stream.concat(
                        topics,
                        isNew || change.outdatesResults()
                                ? Stream.of(
                                        "  the state and the results so far stay: " + remedy + " computes them again")
                                : Stream.empty())
                .toList();
    }
}
