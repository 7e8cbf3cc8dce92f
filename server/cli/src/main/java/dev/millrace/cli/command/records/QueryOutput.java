package dev.millrace.cli.command.records;

import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.progress.ProgressBar;
import dev.millrace.cli.survey.Terminal;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.query.LiveQuery;
import dev.millrace.operations.query.LiveQuery.State;
import dev.millrace.operations.query.QueryResult;
import dev.millrace.operations.query.ResultRow;
import dev.millrace.pipeline.Plural;
import dev.millrace.server.TerminalText;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Time;

/** Runs a query, and shows its rows or their changes. One thread. */
final class QueryOutput {

    static final int SCREEN_ROWS_MAX = 1_000;

    /** A longer value overflows its column, so that it does not widen all rows. */
    private static final int PADDED_COLUMNS_MAX = 60;

    /** The status, the names and their rule. */
    private static final int HEAD_LINES = 3;

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SIZE_INTERVAL = Duration.ofSeconds(1);
    private static final String WAITING = "the brokers do not answer; waiting for them";

    private final LiveQuery query;
    private final QueryResult result;
    private final Invocation invocation;
    private final PrintWriter out;
    private final ProgressBar bar = new ProgressBar(0);
    private Deadline nextProgress = Deadline.after(PROGRESS_INTERVAL);
    private boolean waits;

    QueryOutput(LiveQuery query, Invocation invocation) {
        this.query = query;
        this.result = query.result();
        this.invocation = invocation;
        this.out = invocation.out();
    }

    void print(boolean json, boolean follows) {
        if (!json && !follows) {
            catchUp();
            table(result.rows(Integer.MAX_VALUE)).forEach(this::printLine);
            printLine(Plural.of(result.count(), "row"));
            return;
        }
        if (!json) {
            printLine("change\t" + String.join("\t", names()));
        }
        if (!result.isStream()) {
            catchUp();
        }
        result.sendTo((row, added) -> printLine(!json ? textOf(row, added) : jsonOf(row, added, follows)));
        if (result.isStream()) {
            catchUp();
        }
        while (follows && !out.checkError()) {
            catchUp();
        }
    }

    private static String textOf(ResultRow row, boolean added) {
        return (added ? "+\t" : "-\t") + String.join("\t", cells(row));
    }

    private static String jsonOf(ResultRow row, boolean added, boolean asChange) {
        String json = TerminalText.line(row.json()); // Its escapes are those of JSON.
        return asChange ? "{\"change\":\"" + (added ? '+' : '-') + "\",\"row\":" + json + "}" : json;
    }

    /** Unlike println, it does not flush. */
    private void printLine(String line) {
        out.print(line + "\n");
    }

    /** Steps until the result is current, or the output is closed. The check for that flushes it. */
    private void catchUp() {
        State state = State.READING;
        while (state != State.CURRENT && !out.checkError()) {
            state = query.step();
            if (waits != (state == State.WAITING)) {
                waits = !waits;
                invocation.progress("note: " + (waits ? WAITING : "the brokers answer again"));
            }
            if (state != State.READING) {
                nextProgress = Deadline.after(PROGRESS_INTERVAL);
            } else if (nextProgress.hasPassed()) {
                invocation.progress(progress());
                nextProgress = Deadline.after(PROGRESS_INTERVAL);
            }
        }
    }

    private String progress() {
        return "reading: " + bar.line(query.passedOffsets(), query.offsets(), Time.SYSTEM.hiResClockMs());
    }

    /** Fills the screen with the last current result, until the user quits. */
    void redraw() {
        try (var terminal = new Terminal(out)) {
            Terminal.Size size = terminal.size();
            Deadline measure = Deadline.after(SIZE_INTERVAL);
            List<String> table = List.of();
            List<String> drawn = List.of();
            String count = "";
            while (!terminal.wantsToQuit()) {
                State state = query.step();
                if (measure.hasPassed()) {
                    size = terminal.size();
                    measure = Deadline.after(SIZE_INTERVAL);
                }
                if (state == State.CURRENT) {
                    List<ResultRow> rows = result.rows(Math.max(1, size.rows() - HEAD_LINES));
                    table = table(rows).toList();
                    count = (rows.size() < result.count()
                                    ? (result.showsNewest() ? "last " : "first ") + rows.size() + " of "
                                    : "")
                            + Plural.of(result.count(), "row");
                    nextProgress = Deadline.after(PROGRESS_INTERVAL);
                }
                boolean isBehind = state == State.READING && (table.isEmpty() || nextProgress.hasPassed());
                String status = state == State.WAITING ? WAITING : isBehind ? progress() : count;
                int columns = size.columns() - 1; // The last column would be erased with the rest of the screen.
                List<String> lines = Stream.concat(Stream.of(status + "   q quits"), table.stream())
                        .limit(size.rows())
                        .map(line -> TerminalText.columns(line) > columns
                                ? TerminalText.clip(line, columns - 1) + "…"
                                : line)
                        .toList();
                if (!lines.equals(drawn)) {
                    terminal.draw(lines);
                    drawn = lines;
                }
            }
        }
    }

    /** Makes the lines one at a time, since the text of all rows may not fit beside them. */
    private Stream<String> table(List<ResultRow> rows) {
        List<String> names = names();
        int[] widths = names.stream().mapToInt(TerminalText::columns).toArray();
        for (ResultRow row : rows) {
            List<String> cells = cells(row);
            for (int at = 0; at < widths.length; at++) {
                widths[at] = Math.max(widths[at], Math.min(PADDED_COLUMNS_MAX, TerminalText.columns(cells.get(at))));
            }
        }
        List<QueryResult.Heading> headings = result.headings();
        List<String> rule = IntStream.of(widths).mapToObj("-"::repeat).toList();
        return Stream.concat(Stream.of(names, rule), rows.stream().map(QueryOutput::cells))
                .map(cells -> IntStream.range(0, widths.length)
                        .mapToObj(at -> {
                            String cell = cells.get(at);
                            String padding = " ".repeat(Math.max(0, widths[at] - TerminalText.columns(cell)));
                            return headings.get(at).numeric()
                                    ? padding + cell
                                    : at == widths.length - 1 ? cell : cell + padding;
                        })
                        .collect(Collectors.joining("   ", "  ", "")));
    }

    private List<String> names() {
        return result.headings().stream()
                .map(heading -> TerminalText.line(heading.name()))
                .toList();
    }

    private static List<String> cells(ResultRow row) {
        return row.cells().stream()
                .map(cell -> cell == null ? "NULL" : TerminalText.line(cell))
                .toList();
    }
}
