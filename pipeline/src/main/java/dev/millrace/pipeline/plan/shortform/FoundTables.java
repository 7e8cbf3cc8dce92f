package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.deploy.Problem;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.plan.shortform.type.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks the targets of sinks against the tables that the validation of the sources has found. The file does not name those. */
public final class FoundTables {

    private FoundTables() {}

    /**
     * Returns a problem for each sink that would write two topics to one target.
     *
     * @param validations by the connector's name, as the configs are
     */
    public static List<Problem> clashes(
            Map<String, Map<String, String>> configs, Map<String, ConfigValidation> validations) {
        List<Topics> written = new ArrayList<>();
        configs.forEach((name, config) -> {
            ConfigValidation validation = validations.get(name);
            if (validation != null && !Part.isSink(config)) {
                ShortForm.topicsOf(config)
                        .forEach(topics ->
                                written.addAll(topics.isOne() ? List.of(topics) : members(topics, config, validation)));
            }
        });
        List<Problem> problems = new ArrayList<>();
        configs.forEach((name, config) -> {
            String regex = config.get(ConnectorDefinition.TOPICS_REGEX);
            ConfigValidation validation = validations.get(name);
            if (regex != null
                    && config.containsValue(Targets.TRANSFORM)
                    && validation != null
                    && validation.errorCount() == 0) {
                Pattern read = Pattern.compile(regex.strip());
                Targets.clash(written.stream()
                                .filter(topic -> topic.meets(read))
                                .toList())
                        .ifPresent(message ->
                                problems.add(Problem.error(name, ConnectorDefinition.TOPICS_REGEX, message)));
            }
        });
        return problems;
    }

    /** Returns one topic for each target, since a source tells its own tables apart. */
    private static List<Topics> members(Topics family, Map<String, String> config, ConfigValidation validation) {
        if (config.containsKey("topic.name.format")) {
            return List.of();
        }
        Map<String, Topics> byTarget = new TreeMap<>();
        validation.configs().stream()
                .map(ConfigValidation.Setting::value)
                .filter(value -> value.name().equals("table.patterns"))
                .flatMap(value -> value.recommendedValues().stream())
                .map(table -> Topics.table(family.start(), table))
                .forEach(topic -> byTarget.putIfAbsent(topic.target().toLowerCase(Locale.ROOT), topic));
        return List.copyOf(byTarget.values());
    }
}
