package dev.millrace.pipeline.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.verdict.TableVerdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a run.
 *
 * @param pipeline its name
 * @param through whether all input was processed at the end
 * @param stopped whether the run has ended on request
 * @param seconds the duration
 * @param parts the sources, jobs and sinks of this process
 * @param setAside records in dead letter topics, by topic, including earlier runs on the same data
 * @param reasons the number of failed records for each reason
 * @param errors the reasons why the exit status is not 0, one line each
 * @param data the data folder
 * @param bootstrapServers the addresses of the cluster with the topics
 * @param tables the verdicts on the target tables and checks
 * @param lines the report as text
 */
public record RunReport(
        String pipeline,
        boolean through,
        boolean stopped,
        double seconds,
        List<Account> parts,
        Map<String, Long> setAside,
        Map<String, Long> reasons,
        List<String> errors,
        String data,
        String bootstrapServers,
        List<TableVerdict> tables,
        List<String> lines) {

    /** Returns the records written to topics, by connector. */
    @JsonProperty
    public Map<String, Long> sources() {
        return byName(parts, Account.Kind.SOURCE, Account::written);
    }

    /** Returns the processed records, by job. */
    @JsonProperty
    public Map<String, Long> jobs() {
        return byName(parts, Account.Kind.JOB, Account::read);
    }

    /** Returns the written records, by connector. */
    @JsonProperty
    public Map<String, Long> sinks() {
        return byName(parts, Account.Kind.SINK, Account::written);
    }

    /** Returns whether the exit status is not 0. */
    @JsonProperty
    public boolean failed() {
        return !errors.isEmpty();
    }

    public static Map<String, Long> byName(List<Account> parts, Account.Kind kind, ToLongFunction<Account> figure) {
        return parts.stream()
                .filter(part -> part.kind() == kind)
                .collect(Collectors.toMap(Account::name, figure::applyAsLong, Long::sum, TreeMap::new));
    }

    public RunReport with(List<String> newLines, List<String> moreErrors) {
        return new RunReport(
                pipeline,
                through,
                stopped,
                seconds,
                parts,
                setAside,
                reasons,
                Stream.concat(errors.stream(), moreErrors.stream()).toList(),
                data,
                bootstrapServers,
                tables,
                newLines);
    }
}
