package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.task.Outages;
import dev.millrace.connect.task.convert.RecordStages;
import dev.millrace.connect.verify.RowDifference;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** The result of comparing a sink's target, or the topics of a job or source. */
final class Findings {

    /** Of each kind of difference, so many rows of a table are named. */
    private static final int NAMED_MAX = 20;

    private static final int LINES_MAX = 500;

    /** The figures of a table. */
    static final class Table {
        long rows;
        long missing;
        long extra;
        long different;

        /** The rows that differed, and have had a later record. */
        long changing;

        long wrong() {
            return missing + extra + different;
        }
    }

    final ConnectorType type;
    final String part;

    /** No repair changes a history. */
    final boolean isHistory;

    private final Map<String, Table> tables = new TreeMap<>();
    private final Map<String, Long> badRows = new TreeMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final List<String> rows = new ArrayList<>();
    private @Nullable String failure;
    private @Nullable String cause;
    private @Nullable String backlog;
    private boolean isOutdated;
    private long unnamed;

    Findings(DeployedPart part) {
        this.part = part.connector();
        this.type = part.type();
        this.isHistory = History.isEnabled(part.config());
    }

    /** Forgets the figures of an earlier reading. */
    void restart() {
        tables.clear();
        badRows.clear();
        rows.clear();
    }

    Table table(String name) {
        return tables.computeIfAbsent(name, absent -> new Table());
    }

    void note(String line) {
        notes.add(line);
    }

    void fail(String reason, @Nullable Exception error) {
        if (failure == null) {
            failure = reason;
            cause = error == null ? null : RecordStages.reason(error);
        }
    }

    /** Notes a check with rows. */
    void onFailedCheck(Problem check) {
        onOutdated(Objects.requireNonNull(check.subject()).name() + " is failing");
        rows.add(check.toString());
    }

    boolean differs(String table) {
        return tables.containsKey(table) && table(table).wrong() > 0;
    }

    Set<String> tables() {
        return tables.keySet();
    }

    /** Notes a part that has yet to pass rows on. */
    void onBacklog(String reason) {
        backlog = reason;
    }

    /** Notes that the compared topic lacks results itself, so that equal rows prove nothing. */
    void onOutdated(String reason) {
        isOutdated = true;
        note(reason);
    }

    /** An outage, as of the schema registry, is no fault of the row. */
    void onBadRow(String topic, DataException error) {
        if (Outages.isTemporary(error)) {
            fail("the records of " + topic + " can't be converted now", error);
        } else if (badRows.merge(topic, 1L, Long::sum) == 1) {
            rows.add(topic + ": a bad record: " + RecordStages.reason(error));
        }
    }

    void add(RowDifference difference) {
        Table table = table(difference.row().layout().table());
        long count = difference.found() == null
                ? ++table.missing
                : difference.expected() == null ? ++table.extra : ++table.different;
        if (count <= NAMED_MAX && rows.size() < LINES_MAX) {
            rows.add(DifferenceText.of(difference));
        } else {
            unnamed++;
        }
    }

    boolean hasFailed() {
        return failure != null;
    }

    @Nullable
    String cause() {
        return cause;
    }

    private boolean isCompared() {
        return !hasFailed() && (type == ConnectorType.SINK || !tables.isEmpty());
    }

    boolean hasBacklog() {
        return backlog != null;
    }

    Set<String> topicsWithBadRows() {
        return badRows.keySet();
    }

    long sum(ToLongFunction<Table> figure) {
        return hasFailed() ? 0 : tables.values().stream().mapToLong(figure).sum();
    }

    long extra() {
        return sum(table -> table.extra);
    }

    long wrong() {
        return sum(Table::wrong)
                + badRows.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Names the command for the wrong topics of a job or source. */
    String remedy() {
        return (type == ConnectorType.JOB ? "recompute " : "reload ") + part;
    }

    boolean agree() {
        return !hasFailed() && !isOutdated && wrong() == 0;
    }

    /** Returns lines without values. */
    List<String> summary() {
        if (failure != null) {
            return List.of(part + ": not compared: " + failure);
        }
        if (!isCompared()) {
            return notes.stream()
                    .map(note -> Printable.line(part + ": note: " + note))
                    .toList();
        }
        List<String> lines = new ArrayList<>();
        long changing = sum(table -> table.changing);
        lines.add(part + ": " + Plural.of(sum(table -> table.rows), "row") + " in "
                + Plural.of(tables.size(), type == ConnectorType.SINK ? "table" : "topic")
                + ", " + (wrong() == 0 ? "no difference" : Plural.of(wrong(), "difference"))
                + (type == ConnectorType.SINK ? "" : type == ConnectorType.JOB ? " from its query" : " from its source")
                + (changing == 0 ? "" : "; " + Plural.of(changing, "row") + " changed meanwhile"));
        tables.forEach((name, table) -> {
            if (table.wrong() > 0) {
                lines.add(String.format(
                        Locale.ROOT,
                        "  %s: %,d missing, %,d extra, %,d different",
                        name,
                        table.missing,
                        table.extra,
                        table.different));
            }
        });
        badRows.forEach(
                (topic, count) -> lines.add("  " + topic + ": " + Plural.of(count, "bad record") + " without a row"));
        if (backlog != null && wrong() > 0) {
            lines.add("  note: " + backlog + ": let it catch up, then verify again");
        }
        notes.forEach(note -> lines.add("  note: " + note));
        return lines.stream().map(Printable::line).toList();
    }

    /** Returns lines that may have values. */
    List<String> rows() {
        Stream<String> named = Stream.concat(
                rows.stream().sorted(),
                unnamed == 0 ? Stream.empty() : Stream.of("and " + Plural.of(unnamed, "further difference")));
        return (hasFailed() ? Stream.ofNullable(cause) : named)
                .map(line -> Printable.line(part + ": " + line))
                .toList();
    }

    Map<String, Object> figures() {
        Map<String, Object> byTable = new TreeMap<>();
        tables.forEach((name, table) -> byTable.put(
                name,
                new TreeMap<>(Map.of(
                        "rows",
                        table.rows,
                        "missing",
                        table.missing,
                        "extra",
                        table.extra,
                        "different",
                        table.different,
                        "changing",
                        table.changing))));
        return new TreeMap<>(Map.of(
                "name",
                part,
                "compared",
                isCompared(),
                "tables",
                hasFailed() ? Map.of() : byTable,
                "bad_records",
                badRows,
                "notes",
                List.copyOf(notes)));
    }
}
