package dev.millrace.pipeline.operate.await;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.verdict.Cause;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.pipeline.verdict.TableWay;
import dev.millrace.pipeline.verdict.Verdict;
import dev.millrace.rows.connect.Mirror;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** One look at the tables of a wait. No clock and no I/O. */
record AwaitedTables(List<TableWay> ways) {

    /**
     * Selects tables by their topics, or by the last words of those; all tables without any names.
     *
     * @throws RequestRefusedException for a name that is unknown, although all mirrors have found their tables
     */
    static AwaitedTables select(List<TableWay> all, List<String> names) {
        for (String name : names) {
            if (all.stream().noneMatch(way -> isNamed(way, name))) {
                if (all.stream().anyMatch(TableWay::isStandIn)) {
                    return new AwaitedTables(
                            all.stream().filter(TableWay::isStandIn).toList());
                }
                List<String> known = all.stream()
                        .map(way -> way.table().name())
                        .map(topic -> topic.substring(topic.lastIndexOf('.') + 1))
                        .toList();
                throw RequestRefusedException.notFound("no sink has a table '" + name + "'"
                        + Hints.didYouMean(name, known) + ": millrace get lists them");
            }
        }
        return new AwaitedTables(all.stream()
                .filter(way -> names.isEmpty() || names.stream().anyMatch(name -> isNamed(way, name)))
                .sorted(Comparator.comparing(way -> way.table().name()))
                .toList());
    }

    private static boolean isNamed(TableWay way, String name) {
        return ("." + way.table().name()).toLowerCase(Locale.ROOT).endsWith("." + name.toLowerCase(Locale.ROOT));
    }

    /** Refuses a table that will not get all changes without an operator's help, or for which nothing can tell when it has them. */
    void requireOpenWays() {
        for (TableWay way : ways) {
            TableVerdict table = way.table();
            Cause cause = table.cause();
            if (cause != null && Set.of(Verdict.STOPPED, Verdict.INCOMPLETE).contains(cause.verdict())) {
                throw RequestRefusedException.conflict(table.name() + " is " + cause.verdict() + ": " + cause.text());
            }
            if (table.verdict() != Verdict.LOADING && !followsFromMirrors(way)) {
                throw RequestRefusedException.conflict(
                        table.name()
                                + " does not follow from mirrors alone, so nothing tells when it is complete: name the other tables");
            }
        }
    }

    private static boolean followsFromMirrors(TableWay way) {
        return sourcesOf(way).findAny().isPresent()
                && sourcesOf(way).allMatch(source -> Mirror.isEnabled(source.config()));
    }

    private static Stream<DeployedPart> sourcesOf(TableWay way) {
        return way.before().stream().filter(part -> part.type() == ConnectorType.SOURCE);
    }

    /** Returns the configs of the sources, by name. */
    Map<String, Map<String, String>> sources() {
        return ways.stream()
                .flatMap(AwaitedTables::sourcesOf)
                .collect(toMap(DeployedPart::connector, DeployedPart::config, (one, same) -> one));
    }

    /** Returns the sources and the sinks. */
    Set<String> ends() {
        return Stream.concat(
                        sources().keySet().stream(),
                        ways.stream().map(way -> way.table().part()))
                .collect(toSet());
    }

    /** @param behind returns those of a sink's topics that lack the evidence */
    AwaitedTables pending(BiFunction<String, Set<String>, Set<String>> behind) {
        Map<String, Set<String>> bySink = ways.stream()
                .map(TableWay::table)
                .collect(groupingBy(TableVerdict::part, mapping(TableVerdict::name, toSet())));
        bySink.replaceAll(behind);
        return new AwaitedTables(ways.stream()
                .filter(way -> way.table().verdict() == Verdict.LOADING
                        || bySink.getOrDefault(way.table().part(), Set.of())
                                .contains(way.table().name()))
                .toList());
    }

    /** Names the first table, and the reason why it is behind as far as that is known. */
    String describe() {
        TableWay first = ways.getFirst();
        Cause cause = first.table().cause();
        String reason = cause != null
                ? cause.text()
                : first.isCompared()
                        ? "it needs the next comparison of its source"
                        : first.table().part() + " has not confirmed the last changes";
        return first.table().name() + (ways.size() == 1 ? "" : " and " + Plural.of(ways.size() - 1, "more table"))
                + " (" + reason + ")";
    }
}
