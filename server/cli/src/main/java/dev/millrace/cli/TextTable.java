package dev.millrace.cli;

import dev.millrace.server.TerminalText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats rows as a table. Columns are as wide as necessary, and numbers are aligned to the right. */
public final class TextTable {

    private final List<List<String>> rows = new ArrayList<>();
    private final int columns;
    private int firstFigure;

    public TextTable(String... header) {
        this(List.of(header));
    }

    public TextTable(List<String> header) {
        this.columns = header.size();
        this.firstFigure = columns;
        add(header);
    }

    /** Aligns the columns from this one on to the right, also with units and unknown figures. */
    public TextTable figuresFrom(int column) {
        firstFigure = column;
        return this;
    }

    /** Adds a row. A dash stands for null. */
    public void add(@Nullable Object... cells) {
        add(Arrays.stream(cells).map(cell -> Objects.toString(cell, "-")).toList());
    }

    public void add(List<String> row) {
        if (row.size() != columns) {
            throw new IllegalArgumentException("Expected " + columns + " columns, got " + row.size());
        }
        // A line feed in a cell would start another row.
        rows.add(row.stream().map(TerminalText::line).toList());
    }

    public List<String> lines() {
        return render().lines().toList();
    }

    /** Returns one line per row, each with a line feed. */
    public String render() {
        int[] widths = new int[columns];
        boolean[] numeric = new boolean[columns];
        for (int c = 0; c < columns; c++) {
            numeric[c] = rows.size() > 1;
            for (int r = 0; r < rows.size(); r++) {
                String cell = rows.get(r).get(c);
                widths[c] = Math.max(widths[c], TerminalText.columns(cell));
                numeric[c] = numeric[c] && (r == 0 || c >= firstFigure || cell.matches("-?[0-9.,]+"));
            }
        }
        var text = new StringBuilder();
        for (int r = 0; r < rows.size(); r++) {
            var line = new StringBuilder();
            for (int c = 0; c < columns; c++) {
                String cell = rows.get(r).get(c);
                String padding = " ".repeat(widths[c] - TerminalText.columns(cell));
                line.append(c == 0 ? "  " : "   ").append(numeric[c] ? padding + cell : cell + padding);
            }
            text.append(line.toString().stripTrailing()).append('\n');
            if (r == 0) {
                for (int c = 0; c < columns; c++) {
                    text.append(c == 0 ? "  " : "   ").append("-".repeat(widths[c]));
                }
                text.append('\n');
            }
        }
        return text.toString();
    }
}
