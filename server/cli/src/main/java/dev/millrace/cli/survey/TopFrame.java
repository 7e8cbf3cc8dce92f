package dev.millrace.cli.survey;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.deploy.DeploymentDescription;
import dev.millrace.connect.health.Trouble;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.cluster.topics.TopicSummary;
import dev.millrace.server.TerminalText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One reading of {@code millrace top}. Its components are its JSON form.
 *
 * @param topics the busiest first
 * @param groups those with the most lag first
 * @param parts the connectors and jobs, those in trouble first; null if no worker answers
 */
public record TopFrame(
        List<TopicSummary> topics,
        List<GroupSummary> groups,
        @Nullable List<DeploymentDescription.Part> parts) {
    /** An empty line, the header and its rule. */
    private static final int TABLE_LINES = 3;

    private static final int NAME_COLUMNS_MIN = 12;
    private static final int TROUBLES_MAX = 3;

    /** A table whose first column has names. */
    private record Table(List<String> header, int firstFigure, List<List<String>> rows) {
        List<String> lines(int count, int columns) {
            List<List<String>> shown = rows.subList(0, count);
            List<String> whole = render(shown, Integer.MAX_VALUE);
            int excess = TerminalText.columns(whole.get(1)) - columns;
            if (excess <= 0) {
                return whole;
            }
            int longest = shown.stream()
                    .mapToInt(row -> TerminalText.columns(TerminalText.line(row.get(0))))
                    .max()
                    .orElse(0);
            return render(shown, Math.max(NAME_COLUMNS_MIN, longest - excess));
        }

        private List<String> render(List<List<String>> shown, int nameColumns) {
            var table = new TextTable(header).figuresFrom(firstFigure);
            for (List<String> row : shown) {
                List<String> cells = new ArrayList<>(row);
                cells.set(0, shorten(row.get(0), nameColumns));
                table.add(cells);
            }
            return table.lines();
        }

        private static String shorten(String name, int columns) {
            String line = TerminalText.line(name);
            return TerminalText.columns(line) <= columns ? line : TerminalText.clip(line, columns - 3) + "...";
        }
    }

    public TopFrame {
        topics = topics.stream()
                .sorted(Comparator.comparingDouble(
                                (TopicSummary topic) -> -Objects.requireNonNullElse(topic.recordsPerSecond(), 0.0))
                        .thenComparing(TopicSummary.ORDERS.by("size", true)))
                .toList();
        groups = groups.stream().sorted(GroupSummary.ORDERS.by("lag", true)).toList();
        parts = parts == null
                ? null
                : parts.stream()
                        .sorted(Comparator.comparing((DeploymentDescription.Part part) -> !part.hasTrouble())
                                .thenComparingLong(part -> -part.recordsPerSecond())
                                .thenComparing(DeploymentDescription.Part::name))
                        .toList();
    }

    /** Returns the frame within a size. The tables share the lines, and long names give way to the figures. */
    public List<String> lines(int columns, int height) {
        List<Table> tables = tables(Math.max(0, height)).stream()
                .filter(table -> !table.rows().isEmpty())
                .toList();
        int[] counts = new int[tables.size()];
        List<String> lines = new ArrayList<>(List.of(totals()));
        lines.addAll(TopicText.troubles(topics));
        lines.addAll(troubles());
        int left = height - lines.size() - TABLE_LINES * tables.size();
        for (int row = 0; row < height; row++) {
            for (int i = 0; i < counts.length; i++) {
                if (row < tables.get(i).rows().size() && (left > 0 || row == 0)) {
                    counts[i]++;
                    left--;
                }
            }
        }
        for (int i = 0; i < counts.length; i++) {
            lines.add("");
            lines.addAll(tables.get(i).lines(counts[i], columns));
        }
        return lines.stream()
                .limit(Math.max(0, height))
                .map(line -> TerminalText.clip(line, columns))
                .toList();
    }

    private List<String> troubles() {
        List<String> lines = new ArrayList<>();
        for (DeploymentDescription.Part part :
                Objects.requireNonNullElse(parts, List.<DeploymentDescription.Part>of())) {
            Trouble trouble = part.trouble();
            if (trouble != null && lines.size() < TROUBLES_MAX) {
                lines.add(TerminalText.line(part.name() + ": " + trouble.line()));
            }
        }
        return lines;
    }

    private String totals() {
        double rate = topics.stream()
                .map(TopicSummary::recordsPerSecond)
                .filter(Objects::nonNull)
                .mapToDouble(each -> each)
                .sum();
        long lag = groups.stream()
                .map(GroupSummary::lag)
                .filter(Objects::nonNull)
                .mapToLong(each -> each)
                .sum();
        return Cells.count(topics.size(), "topic") + ", " + Cells.rate(rate) + " records/s; "
                + Cells.count(groups.size(), "group")
                + ", lag " + lag + "; "
                + (parts == null
                        ? "no worker answers"
                        : Cells.count(parts.size(), "part") + ", "
                                + parts.stream()
                                        .filter(DeploymentDescription.Part::hasTrouble)
                                        .count() + " failing");
    }

    private List<Table> tables(int rowsMax) {
        return List.of(
                new Table(
                        List.of("topic", "per second", "records", "size"),
                        1,
                        topics.stream()
                                .limit(rowsMax)
                                .map(topic -> List.of(
                                        topic.name(),
                                        Cells.rate(topic.recordsPerSecond()),
                                        Cells.of(topic.records()),
                                        Cells.bytes(topic.sizeBytes())))
                                .toList()),
                new Table(
                        List.of("group", "state", "members", "lag"),
                        2,
                        groups.stream()
                                .limit(rowsMax)
                                .map(group -> List.of(
                                        group.name(), group.state(), Cells.of(group.members()), Cells.of(group.lag())))
                                .toList()),
                new Table(
                        List.of("part", "type", "state", "per second", "lag", "failed records"),
                        3,
                        Objects.requireNonNullElse(parts, List.<DeploymentDescription.Part>of()).stream()
                                .map(part -> List.of(
                                        part.name(),
                                        part.type(),
                                        part.state(),
                                        Cells.of(part.recordsPerSecond()),
                                        Cells.of(part.lag()),
                                        Cells.of(part.failedRecords())))
                                .toList()));
    }
}
