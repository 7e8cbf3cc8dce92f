package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.health.LetterCounts;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.task.error.ErrorHeaders;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.connect.worker.storage.ActivityStore;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the pending dead letters of this worker's connectors. Each table that has some is a problem in the connector's activity. One thread. */
public final class LetterWatch {
    private static final Logger LOG = LoggerFactory.getLogger(LetterWatch.class);

    /** The letters of further topics count together, for the whole connector. */
    private static final int TOPICS_MAX = 50;

    private static final String ANY_TOPIC = "";

    private final ConnectWorker worker;
    private final WorkerStorage storage;
    private final ActivityStore activities;
    private final Map<String, LetterCounts> counts = new HashMap<>();

    public LetterWatch(ConnectWorker worker) {
        this.worker = worker;
        this.storage = worker.worker().storage();
        this.activities = storage.activities();
    }

    public void look() {
        Map<String, ConnectorPlan> watched =
                new HashMap<>(storage.plan().image().connectors());
        watched.values()
                .removeIf(plan -> DeadLetterSettings.topicOf(plan.config()).isEmpty()
                        || !activities.isOwn(WorkId.of(plan.name())));
        for (String name : List.copyOf(counts.keySet())) {
            if (!watched.containsKey(name)) {
                counts.remove(name);
                activities.onFindings(name, Code.DEAD_LETTERS, List.of());
            }
        }
        watched.forEach((name, plan) -> look(plan, counts.computeIfAbsent(name, first -> new LetterCounts())));
    }

    private void look(ConnectorPlan plan, LetterCounts schedule) {
        String name = plan.name();
        long failed = plan.tasks().stream()
                .mapToLong(task -> activities.latest(WorkId.of(task)).flow().failedRecords())
                .sum();
        long startMs = worker.clock().millis();
        if (!schedule.isDue(failed, startMs)) {
            return;
        }
        try {
            List<Problem> pending = count(worker, name);
            activities.onFindings(name, Code.DEAD_LETTERS, pending);
            schedule.onCounted(!pending.isEmpty(), startMs, worker.clock().millis());
        } catch (RuntimeException e) { // The connector may lack the right to read its queue, or have been deleted.
            LOG.debug("Dead letters are not counted, will try again: connector={} error={}", name, e.toString());
            schedule.onFailure(worker.clock().millis());
            if (failed > 0
                    && activities.findings(name).stream().noneMatch(found -> found.code() == Code.DEAD_LETTERS)) {
                activities.onFindings(
                        name,
                        Code.DEAD_LETTERS,
                        List.of(Code.DEAD_LETTERS.of(
                                "Rows are set aside, and can't be counted; millrace dlq list {} tells why", name)));
            }
        }
    }

    /** Returns a problem for each table with pending letters. Waits for the brokers. */
    public static List<Problem> count(ConnectWorker worker, String connector) {
        Map<String, Long> byTopic = new TreeMap<>();
        try (var queue = new ConnectorQueue(worker, connector)) {
            queue.read((partition, end) -> 0, letter -> {
                if (letter.state() == DeadLetter.State.PENDING) {
                    String topic = Objects.requireNonNullElse(letter.header(ErrorHeaders.TOPIC), ANY_TOPIC);
                    boolean isNamed =
                            byTopic.containsKey(topic) || (byTopic.size() < TOPICS_MAX && Topic.isValid(topic));
                    byTopic.merge(isNamed ? topic : ANY_TOPIC, 1L, Long::sum);
                }
                return true;
            });
        }
        return byTopic.entrySet().stream()
                .map(each -> problem(connector, each.getKey(), each.getValue()))
                .toList();
    }

    private static Problem problem(String connector, String topic, long count) {
        String rows = String.format(Locale.ROOT, count == 1 ? "%d row" : "%,d rows", count);
        String state = (count == 1 ? " is" : " are") + " set aside";
        return topic.equals(ANY_TOPIC)
                ? Code.DEAD_LETTERS.of("{}{}; see millrace dlq list {}", rows, state, connector)
                : Code.DEAD_LETTERS.of(
                        "{} of {}{}; see millrace dlq list {}", rows, Term.table(topic), state, connector);
    }
}
