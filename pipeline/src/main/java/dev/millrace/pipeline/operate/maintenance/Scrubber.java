package dev.millrace.pipeline.operate.maintenance;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.verify.Scrub;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.pipeline.verdict.Verdict;
import dev.millrace.pipeline.verdict.Verdicts;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.verify.VerifiableSink;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrubs the tables that are current, and raises a {@linkplain Doubts doubt} if a table differs from its topic. This finds changes in the
 * target that the sink can't notice, such as a row that was edited by hand. The sweeper's thread only.
 */
final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    private final OperationContext context;
    private final ConnectWorker worker;
    private final Consumer<Problem> out;
    private final ScrubSchedule schedule;

    /** @param out takes the lines for the user */
    Scrubber(OperationContext context, Consumer<Problem> out) {
        this.context = context;
        this.worker = context.worker();
        this.out = out;
        this.schedule = new ScrubSchedule(nowMs());
    }

    void scrubIfDue() throws InterruptedException {
        long startMs = nowMs();
        if (!schedule.isDue(startMs)) {
            return;
        }
        Map<String, ConnectorPlan> plans =
                worker.worker().storage().plan().image().connectors();
        for (ConnectorPlan plan : plans.values()) {
            try {
                if (wantsScrubs(plan)) {
                    scrub(plan.name());
                }
            } catch (RuntimeException e) {
                // The sink reports an outage itself.
                String error = worker.worker().secrets().hide(e.toString());
                LOG.info("Tables are not scrubbed, will try again: connector={} error={}", plan.name(), error);
            }
        }
        LOG.debug("A round of scrubs has ended: tookMs={}", nowMs() - startMs);
        schedule.onRound(startMs, nowMs(), plans.keySet());
    }

    /** A scrub needs the sizes of the tables, which only database sinks report. Users may delete the old versions in a history. */
    private boolean wantsScrubs(ConnectorPlan plan) {
        return Part.isSink(plan.config())
                && !History.isEnabled(plan.config())
                && !"false".equalsIgnoreCase(plan.config().get(VerifiableSink.SCRUB_SETTING))
                && worker.worker().statuses().details(plan, ConnectorType.SINK).tasks().stream()
                        .anyMatch(task -> !task.activity().rows().isEmpty());
    }

    private void scrub(String connector) throws InterruptedException {
        long version = planVersion();
        DeployedPipeline pipeline = DeployedPipeline.of(worker, connector);
        DeployedPart sink = pipeline.part(connector);
        Map<String, Long> rows = currentRows(pipeline, sink);
        rows.keySet().retainAll(Set.copyOf(Doubts.topicsWithAllRows(pipeline, sink)));
        Set<String> topics = choose(connector, rows);
        if (topics.isEmpty()) {
            return;
        }
        try {
            Set<String> differing = new HashSet<>(Scrub.run(context, pipeline, sink, topics, schedule::onRecord));
            LOG.debug("Scrubbed: connector={} topics={} differing={}", connector, topics, differing);
            // An operation or a dead letter that has come meanwhile explains a difference.
            if (!differing.isEmpty() && planVersion() == version) {
                differing.retainAll(currentRows(pipeline, sink).keySet());
                doubt(connector, differing);
            }
            topics.stream()
                    .filter(topic -> !differing.contains(topic))
                    .forEach(topic -> schedule.onEqual(connector, topic, rows.getOrDefault(topic, 0L), nowMs()));
        } catch (Scrub.LongTopicException e) {
            schedule.onUnconfirmed(connector, e.topic(), nowMs());
        } catch (KafkaException e) {
            topics.forEach(topic -> schedule.onUnconfirmed(connector, topic, nowMs()));
            throw e;
        }
    }

    private Set<String> choose(String connector, Map<String, Long> rows) {
        Set<String> topics = schedule.choose(connector, rows, nowMs());
        for (String topic : List.copyOf(topics)) {
            // A topic that is not compacted has events, whose old rows users may delete from the target.
            if (!worker.worker().cluster().mayBeCompacted(topic)) {
                topics.remove(topic);
                schedule.onUnconfirmed(connector, topic, nowMs());
            }
        }
        return topics;
    }

    /** Returns the sizes of a sink's current tables, by topic. */
    private Map<String, Long> currentRows(DeployedPipeline pipeline, DeployedPart sink) {
        Map<String, Long> rows = new HashMap<>();
        for (TableVerdict table : Verdicts.tablesOf(worker.worker(), pipeline.deployment(), Map.of(), nowMs())) {
            if (table.part().equals(sink.connector()) && table.verdict() == Verdict.CURRENT && table.rows() != null) {
                rows.put(table.name(), table.rows());
            }
        }
        return rows;
    }

    private void doubt(String connector, Set<String> topics) {
        List<Problem> doubts = topics.stream()
                .map(topic -> Code.UNVERIFIED.of(
                        "{} has other rows in its target than the sink has written, and is compared with its source",
                        Term.table(topic)))
                .toList();
        Doubts.store(worker, connector, _ -> false, doubts);
        doubts.forEach(doubt -> out.accept(doubt.asWarning()));
        topics.forEach(topic -> schedule.onUnconfirmed(connector, topic, nowMs()));
    }

    private long planVersion() {
        return worker.worker().storage().plan().image().version();
    }

    private long nowMs() {
        return worker.clock().millis();
    }
}
