package dev.millrace.cli.deploy;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.client.RestClient;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.verdict.Cause;
import dev.millrace.pipeline.verdict.PipelineVerdict;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.pipeline.verdict.Verdict;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The verdicts on some target tables, with the worst of each pipeline first. */
public record TableVerdicts(List<TableVerdict> tables) {
    private static final int NAMES_MAX = 3;

    /** Reads those of the tables that these parts write or spoil. Kafka Connect and earlier releases have none. */
    public static TableVerdicts read(RestClient client, Collection<String> parts) {
        Stream<PipelineVerdict> pipelines = client.isMillrace()
                ? client.find(RestClient.path("deploy", "verdicts")).stream()
                        .flatMap(answer -> Stream.of(RestClient.as(answer, PipelineVerdict[].class)))
                : Stream.empty();
        return new TableVerdicts(pipelines
                .flatMap(pipeline -> pipeline.tables().stream())
                .filter(table -> parts.stream().anyMatch(part -> concerns(table, part)))
                .toList());
    }

    private static boolean concerns(TableVerdict table, String part) {
        Cause cause = table.cause();
        return table.part().equals(part) || (cause != null && cause.part().equals(part));
    }

    /** Returns those that a part writes or spoils. */
    public List<TableVerdict> of(String part) {
        return tables.stream().filter(table -> concerns(table, part)).toList();
    }

    public boolean hasTrouble() {
        return tables.stream().anyMatch(TableVerdict::trouble);
    }

    /** Returns a line for each cause of trouble. A part without tables shows its own failure, so it needs none for that. */
    public List<String> troubles() {
        Map<Cause, List<String>> byCause = new LinkedHashMap<>();
        for (TableVerdict table : tables) {
            Cause cause = table.cause();
            if (table.trouble() && cause != null && (table.table() != null || table.verdict() != Verdict.STOPPED)) {
                byCause.computeIfAbsent(cause, first -> new ArrayList<>()).add(table.name());
            }
        }
        List<String> lines = new ArrayList<>();
        byCause.forEach((cause, names) -> lines.add(subject(names) + cause.verdict() + ": " + cause.text()));
        return lines;
    }

    private static String subject(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)));
        String more = names.size() > NAMES_MAX ? " and " + Plural.of(names.size() - NAMES_MAX, "more table") : "";
        return first + more + (names.size() == 1 ? " is " : " are ");
    }

    /** Returns a row for each table, after an empty line. Without tables, it returns the troubles of the parts. */
    public List<String> lines() {
        var text = new TextTable("table", "sink", "verdict", "rows", "as of", "cause");
        List<TableVerdict> named =
                tables.stream().filter(table -> table.table() != null).toList();
        for (TableVerdict table : named) {
            Long asOf = table.asOf();
            Cause cause = table.cause();
            text.add(
                    table.name(),
                    table.part(),
                    table.verdict(),
                    Objects.<Object>requireNonNullElse(table.rows(), ""),
                    asOf == null ? "" : Instant.ofEpochMilli(asOf).truncatedTo(ChronoUnit.SECONDS),
                    cause == null ? "" : cause.text());
        }
        return named.isEmpty()
                ? troubles()
                : Stream.concat(Stream.of(""), text.lines().stream()).toList();
    }
}
