package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Warns of columns that are not read as they are written: once for each column and cause, in all files of a task. One thread. */
public final class ColumnWarnings {

    private static final int CELL_LENGTH_MAX = 20;

    private final Consumer<Problem> out;
    private final Set<String> inexact = new HashSet<>();
    private final Set<String> mixedEmpty = new HashSet<>();
    private final Set<String> likeLists = new HashSet<>();

    public ColumnWarnings(Consumer<Problem> out) {
        this.out = out;
    }

    void onInexact(FieldSpec field, Inexact value) {
        if (inexact.add(field.name())) {
            warn(field.column(), "{}; to keep its values, {}", value.loss(), value.remedy(field.name()));
        }
    }

    public void onMixedEmptyCells(String column) {
        if (mixedEmpty.add(column)) {
            warn(
                    column,
                    "has empty cells with and without quotes, which are read alike; if those without quotes are null, set"
                            + " {csv.null.field.indicator=EMPTY_SEPARATORS}");
        }
    }

    /** Warns of numbers in another format. The types of a column are detected only once. */
    public void onNumbersAsText(String column, List<Text> settings) {
        warn(
                column,
                "stays text; if its values are numbers, set {}",
                settings.stream()
                        .reduce((one, other) -> Text.of(one, " or ", other))
                        .orElseThrow());
    }

    public void onNumbersLikeLists(String column) {
        if (likeLists.add(column)) {
            warn(column, "is read as numbers with commas; if its values are lists, set {field.{}.type=string}", column);
        }
    }

    /** Warns of the one value that keeps a column from having a type. */
    public void onTextAmongValues(String column, String cell, String place) {
        String shown = cell.length() > CELL_LENGTH_MAX ? cell.substring(0, CELL_LENGTH_MAX) + "..." : cell;
        warn(
                column,
                "is text because of '{}' in {}; if that value stands for null, set {csv.null.value} to it, or else choose with {field.{}.type}",
                shown,
                place,
                column);
    }

    private void warn(String column, String template, Object... values) {
        Text text = Text.format(template, values);
        out.accept(Code.CHANGED_VALUE
                .of("Column '{}' {}", Term.column(column), text)
                .edit(Printable::line));
    }
}
