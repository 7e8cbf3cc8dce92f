package dev.millrace.connector.roundtrip;

import dev.millrace.connector.roundtrip.Database.Product;
import dev.millrace.connector.roundtrip.Outcome.Result;
import dev.millrace.connector.roundtrip.Trip.Report;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;

/** Writes the manual's tables of types, from the trips with default settings. */
final class TypeTable {

    private final Map<Product, List<String>> tables = new EnumMap<>(Product.class);

    /** Adds a type's row. The reports are by the title of their way, in the order of the columns. */
    void add(ColumnType type, Map<String, Report> reports) {
        List<String> lines = tables.computeIfAbsent(type.product(), product -> head(List.copyOf(reports.keySet())));
        List<String> cells = new ArrayList<>(List.of("`" + type.sql() + "`"));
        cells.add(name(reports.values().iterator().next().field()));
        reports.values().forEach(report -> cells.add(cell(report)));
        lines.add(row(cells));
    }

    int rows() {
        return tables.values().stream().mapToInt(lines -> lines.size() - 2).sum();
    }

    String markdown() {
        StringBuilder text = new StringBuilder();
        tables.forEach((product, lines) -> {
            text.append("\n### From ").append(product.title).append("\n\n");
            lines.forEach(line -> text.append(line).append('\n'));
        });
        return text.append('\n').toString();
    }

    private static List<String> head(List<String> ways) {
        return new ArrayList<>(List.of("| column | field " + row(ways), "|---".repeat(ways.size() + 2) + "|"));
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    private static String cell(Report report) {
        List<Outcome> values = report.outcomes().entrySet().stream()
                .filter(entry -> !entry.getKey().literal().equals("NULL"))
                .map(Map.Entry::getValue)
                .toList();
        if (values.stream().allMatch(outcome -> outcome.result() == Result.REFUSED)) {
            return "refused";
        }
        String marks = (has(values, Result.REFUSED) ? "¹" : "") + (has(values, Result.WARNED) ? "²" : "");
        return ((report.stored() == null ? "yes" : report.stored()) + " " + marks).strip();
    }

    private static boolean has(List<Outcome> values, Result result) {
        return values.stream().anyMatch(outcome -> outcome.result() == result);
    }

    private static String name(Schema field) {
        if (field == null) {
            return "";
        }
        if (field.name() != null) {
            return field.name().substring(field.name().lastIndexOf('.') + 1);
        }
        return field.type() == Schema.Type.ARRAY
                ? name(field.valueSchema()) + "[]"
                : field.type().getName();
    }
}
