package dev.millrace.operations.connectors;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.preview.Preview;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/** Previews configs with a running worker's plugins and stored secrets. Any thread. */
public final class Previews {
    private static final int RECORDS = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A preview holds one of the console's threads for seconds. */
    private static final int RUNNING_MAX = 2;

    private final Semaphore permits = new Semaphore(RUNNING_MAX);

    /**
     * Returns the stages of the first records. In the config, {@code [hidden]} stands for the stored secret.
     *
     * @param hasSecrets selects the topics that no preview reads
     */
    public List<List<Stage>> of(ConnectWorker worker, Map<String, String> config, Predicate<String> hasSecrets) {
        if (!permits.tryAcquire()) {
            throw new RequestRefusedException(429, RUNNING_MAX + " other previews are running: try again in a moment");
        }
        try {
            requireValid(worker, config);
            return read(worker, withStoredSecrets(worker, config), hasSecrets);
        } finally {
            permits.release();
        }
    }

    /** The validation also applies the worker's policy to the settings of Kafka's clients. */
    private static void requireValid(ConnectWorker worker, Map<String, String> config) {
        worker.validate(config).configs().forEach(setting -> {
            if (!setting.value().errors().isEmpty()) {
                throw RequestRefusedException.badRequest(
                        setting.value().name() + ": " + setting.value().errors().get(0));
            }
        });
    }

    private static Map<String, String> withStoredSecrets(ConnectWorker worker, Map<String, String> config) {
        String name = config.getOrDefault(ConnectorDefinition.NAME, "");
        return worker.configSecrets()
                .withStoredValues(config, worker.connectors().contains(name) ? worker.config(name) : null);
    }

    private static List<List<Stage>> read(
            ConnectWorker worker, Map<String, String> config, Predicate<String> hasSecrets) {
        RunningWorker parts = worker.worker();
        try {
            return new Preview(worker.settings(), parts.plugins(), parts.secrets())
                    .records(config, hasSecrets, RECORDS, TIMEOUT).stream()
                            .map(outputs -> Stage.of(outputs, parts.secrets()::hide))
                            .toList();
        } catch (KafkaException e) {
            // The remedies name options of millrace preview, which the page lacks.
            throw RequestRefusedException.badRequest(Problem.from(e).text().terms().stream()
                    .filter(term -> term.kind() != Term.Kind.OPTION_ADVICE)
                    .map(Term::text)
                    .collect(Collectors.joining()));
        }
    }
}
