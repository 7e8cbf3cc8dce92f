package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the targets of sinks against the tables that the sources describe. The file does not name those. */
public record FoundTables(Ends ends) {

    /**
     * Returns a problem for each sink that would write two topics to one target.
     *
     * @param described returns the topics of a source, by its name
     */
    public List<Diagnostic> clashes(
            Map<String, Map<String, String>> configs, Function<String, List<String>> described) {
        List<Diagnostic> problems = new ArrayList<>();
        configs.forEach((name, config) -> {
            String regex = config.get(ConnectorDefinition.TOPICS_REGEX);
            if (regex != null && config.containsValue(Targets.TRANSFORM)) {
                Pattern read = Pattern.compile(regex.strip());
                Targets.clash(configs.entrySet().stream()
                                .filter(source -> !Part.isSink(source.getValue()))
                                .flatMap(source -> written(source.getKey(), source.getValue(), described))
                                .filter(topic -> topic.meets(read))
                                .toList())
                        .ifPresent(message -> problems.add(new Diagnostic(
                                name,
                                ConnectorDefinition.TOPICS_REGEX,
                                Diagnostic.Severity.ERROR,
                                Problem.of(Code.INVALID_PIPELINE, message))));
            }
        });
        return problems;
    }

    private Stream<Topics> written(
            String source, Map<String, String> config, Function<String, List<String>> described) {
        return ShortForm.topicsOf(config, ends).stream()
                .flatMap(topics -> topics.isOne()
                        ? Stream.of(topics)
                        : described.apply(source).stream()
                                .filter(topics::includes)
                                .map(topic -> new Topics(topic, null, topics.prefix())));
    }
}
