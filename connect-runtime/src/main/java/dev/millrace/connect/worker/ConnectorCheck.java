package dev.millrace.connect.worker;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/**
 * Validates the configs of several connectors before a worker or a cluster exists, so that none is deployed when one is
 * wrong. Any thread.
 *
 * @param worker the settings of the worker that will run the connectors
 */
public record ConnectorCheck(
        WorkerConfig worker, Plugins plugins, Review review, Function<String, OffsetStorageReader> offsets) {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[\\w.-]+:[^}]*}");

    /** Finds the problems between connectors, which no single validation shows. */
    public interface Review {
        /**
         * Returns the problems.
         *
         * @param configs the valid ones, by the connector's name
         * @param topics returns the topics that a source describes, by its name
         */
        List<Diagnostic> of(Map<String, Map<String, String>> configs, Function<String, List<String>> topics);
    }

    /**
     * Returns the problems of configs, without the notice of stand-ins, which a started connector has.
     *
     * @param connectors complete configs, by name
     */
    public List<Diagnostic> beforeRun(Map<String, Map<String, String>> connectors) {
        List<Diagnostic> found = check(connectors, name -> true);
        found.removeIf(problem ->
                !problem.judged(true).blocks() && problem.setting().equals(ConnectorDefinition.CONNECTOR_CLASS));
        return found;
    }

    /**
     * Returns all problems of these configs. Values that refer to a config provider are not checked.
     *
     * @param deep whether to run the own checks of a connector's plugin, which may open files and connections
     */
    public List<Diagnostic> lint(Map<String, Map<String, String>> connectors, Predicate<String> deep) {
        List<Diagnostic> found = check(connectors, deep);
        found.removeIf(problem -> problem.blocks()
                && hasReference(
                        connectors.getOrDefault(problem.connector(), Map.of()).getOrDefault(problem.setting(), "")));
        return found;
    }

    /**
     * Returns the bytes that a source's tables take in its own system; 0 if that does not tell them.
     *
     * @throws ConnectException if the source can't be asked
     */
    public long storedBytes(Map<String, String> source) {
        try (Secrets secrets = new Secrets(worker, plugins)) {
            return new TableCheck(worker, new ConfiguredPlugins(worker, plugins), secrets).storedBytes(source);
        }
    }

    /** Returns whether a value refers to a config provider. */
    public static boolean hasReference(String value) {
        return REFERENCE.matcher(value).find();
    }

    private List<Diagnostic> problems(
            Map<String, Map<String, String>> connectors, ConfigValidator validator, Predicate<String> deep) {
        List<Diagnostic> found = new ArrayList<>();
        Map<String, Map<String, String>> valid = new LinkedHashMap<>();
        connectors.forEach((name, config) -> {
            List<Diagnostic> own = problems(
                    name, () -> deep.test(name) ? validator.validate(config) : validator.validateDefinitions(config));
            found.addAll(own);
            if (own.stream().noneMatch(Diagnostic::blocks)) {
                valid.put(name, config);
            }
        });
        Map<String, Map<String, String>> reachable = new LinkedHashMap<>(valid);
        reachable.keySet().removeIf(deep.negate());
        TableCheck tables = validator.tableCheck().withOffsets(offsets);
        found.addAll(review.of(
                valid,
                name -> Stream.ofNullable(reachable.get(name))
                        .flatMap(config -> tables.knownTables(config).stream())
                        .map(Table::topic)
                        .toList()));
        found.addAll(tables.problems(reachable, name -> true));
        return found;
    }

    /** Returns the configs as a worker shows them: without the secrets that names and the plugins' definitions point to. */
    public static Map<String, Map<String, String>> masked(
            WorkerConfig worker, Plugins plugins, Map<String, Map<String, String>> connectors) {
        Map<String, Map<String, String>> masked = new LinkedHashMap<>(connectors);
        try (Secrets secrets = new Secrets(worker, plugins)) {
            masked.replaceAll((name, config) -> secrets.configs().masked(config));
        }
        return masked;
    }

    private List<Diagnostic> check(Map<String, Map<String, String>> connectors, Predicate<String> deep) {
        try (Secrets secrets = new Secrets(worker, plugins)) {
            var configured = new ConfiguredPlugins(worker, plugins);
            var validator = new ConfigValidator(worker, plugins, configured, secrets, Clients.of(worker, plugins));
            return problems(connectors, validator, deep);
        } catch (ConfigException e) {
            throw RequestRefusedException.badRequest(e.getMessage());
        }
    }

    /** Runs a validation, and returns each of its messages once. */
    public static List<Diagnostic> problems(String connector, Supplier<ConfigValidation> validate) {
        try {
            ConfigValidation validation = validate.get();
            Map<String, Diagnostic> problems = new LinkedHashMap<>();
            validation
                    .warnings()
                    .forEach((setting, message) -> problems.put(
                            message,
                            new Diagnostic(
                                    connector,
                                    setting,
                                    validation.mistakes().contains(setting)
                                            ? Diagnostic.Severity.UNKNOWN_SETTING
                                            : Diagnostic.Severity.WARNING,
                                    Problem.of(Code.UNKNOWN_SETTING, message).about(Term.setting(setting)))));
            for (ConfigValidation.Setting setting : validation.configs()) {
                String name = setting.value().name();
                Problem known = validation.problem();
                for (Problem found : setting.value().problems()) {
                    String message = found.toString();
                    Problem problem =
                            known != null && known.toString().equals(message) ? known : found.about(Term.setting(name));
                    problems.putIfAbsent(message, new Diagnostic(connector, name, Diagnostic.Severity.ERROR, problem));
                }
            }
            return List.copyOf(problems.values());
        } catch (ConnectException e) { // The plugin is refused, or can't be created.
            return List.of(
                    Diagnostic.error(connector, ConnectorDefinition.CONNECTOR_CLASS, String.valueOf(e.getMessage())));
        }
    }
}
